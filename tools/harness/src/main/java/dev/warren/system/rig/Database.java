package dev.warren.system.rig;

import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.shop.Variables;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A private PostgreSQL with a database, an owner and a user for each service. The data survives every stop and kill.
 * Thread-safe.
 */
public final class Database implements AutoCloseable {
    private final LocalPostgres postgres;
    private final List<Participant> participants;
    private final String password = Secrets.newPassword();
    private final int port = Ports.anyFree();
    private final AtomicInteger ends = new AtomicInteger();

    Database(Path folder, Path programs, List<DescribedService> services) {
        participants = services.stream().map(DescribedService::participant).toList();
        postgres = LocalPostgres.in(folder, programs);
    }

    /** Blocks until it accepts connections; recovers first when it was not stopped gracefully. */
    public void start() {
        boolean isFirst = postgres.port() == 0;
        postgres.start(port);
        if (isFirst) {
            for (Participant participant : participants) {
                String name = nameFor(participant.name());
                postgres.createDatabase(name, role(ownerOf(name)), role(name));
            }
        }
    }

    private DatabaseRole role(String name) {
        return new DatabaseRole(name, password);
    }

    /** The role that makes the tables of a database. */
    static String ownerOf(String database) {
        return database + "_owner";
    }

    /** The name of a service's database, and of the role that reads and writes its tables. */
    public String nameFor(String service) {
        return participants.stream()
                .filter(participant -> participant.name().equals(service))
                .map(DescribedService::databaseOf)
                .findFirst()
                .orElseThrow(
                        () -> new LocalException("NO_SUCH_SERVICE", "The test system has no service named " + service));
    }

    /** A connection of the superuser to a service's database, past every proxy, for the caller to close. */
    public Connection connect(String service) throws SQLException {
        return postgres.connectAsSuperuser(nameFor(service));
    }

    boolean hasTablesOfTheEngine(String service) {
        try (var connection = connect(service);
                var tables = connection.getMetaData().getTables(null, null, "messaging_schema_history", null)) {
            return tables.next();
        } catch (SQLException e) {
            throw new LocalException("DATABASE_UNREADABLE", service + ": " + e.getMessage(), e);
        }
    }

    /** The password of every role. */
    String password() {
        return password;
    }

    /** Returns a service's connection settings, with the port of the server or of a proxy in front of it. */
    Map<String, String> environment(String service, int reachedOn) {
        return environment(service, "jdbc:postgresql://127.0.0.1:%s/%s".formatted(reachedOn, nameFor(service)));
    }

    /** Returns a service's connection settings with this JDBC URL. */
    public Map<String, String> environment(String service, String url) {
        String name = nameFor(service);
        return Variables.ofDatabase(url, role(name), Optional.of(role(ownerOf(name))));
    }

    /** Creates a database with one table for a program that is not a service of the shop, and returns its owner. */
    public DatabaseRole createWithTable(String name, String table, String columns) throws SQLException {
        DatabaseRole owner = role(name);
        postgres.createDatabase(name, owner, role(name + "_reader"));
        execute(name, "create table %s (%s); grant all on %s to public".formatted(table, columns, table));
        return owner;
    }

    /** Returns the URL, with credentials, of a database from {@link #createWithTable}. */
    public static String jdbcUrl(DatabaseRole owner, int port) {
        return "jdbc:postgresql://127.0.0.1:%s/%s?user=%s&password=%s"
                .formatted(port, owner.name(), owner.name(), ManagementApi.encoded(owner.password()));
    }

    /** Runs SQL as the superuser, without a time limit. */
    public void execute(String database, String sql) throws SQLException {
        try (var connection = postgres.connectAsSuperuser(database);
                var statement = connection.createStatement()) {
            statement.execute("set statement_timeout = 0");
            statement.execute(sql);
        }
    }

    public LocalPostgres postgres() {
        return postgres;
    }

    /** Applies the settings that PostgreSQL reads only at startup. */
    public void restart() {
        stop();
        start();
    }

    /** Blocks until it has stopped; open transactions are rolled back. */
    public void stop() {
        ends.incrementAndGet();
        postgres.stop();
    }

    /** Stops it without writing anything more. */
    public void stopImmediately() {
        ends.incrementAndGet();
        postgres.stopImmediately();
    }

    /** Ends all its processes as a crash would. */
    public void kill() {
        ends.incrementAndGet();
        postgres.kill();
    }

    /** How often it was ended in one of these ways. */
    int ends() {
        return ends.get();
    }

    public boolean isRunning() {
        return postgres.isRunning();
    }

    /** @throws LocalException {@code NOT_RUNNING} */
    public long pid() {
        return postgres.process()
                .orElseThrow(() -> new LocalException("NOT_RUNNING", "The test system's database is not running"))
                .pid();
    }

    /** Where it listens, past every proxy. */
    public int port() {
        return port;
    }

    public Path log() {
        return postgres.log();
    }

    @Override
    public void close() {
        postgres.close();
    }
}
