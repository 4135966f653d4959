package dev.warren.system.rig;

import dev.warren.internal.support.Participant;
import dev.warren.local.DatabaseRole;
import dev.warren.local.LocalPostgres;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.topology.DescribedService;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The rig's PostgreSQL, with one database, its owner and its user for each service. Data survive every end of it. Thread-safe. */
public final class Database implements AutoCloseable {
    private final LocalPostgres postgres;
    private final List<Participant> participants;
    private final String password = Secrets.newPassword();
    private final int port = Ports.anyFree();
    private final AtomicInteger ends = new AtomicInteger();

    /** Ends the server that an earlier rig may have left in the folder, and empties it. */
    Database(Path folder, Path programs, List<DescribedService> services) {
        participants = services.stream().map(DescribedService::participant).toList();
        LocalPostgres.in(folder, programs).stop();
        Folders.delete(folder);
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

    /** What a service has to know of it, on the port where it finds it. */
    Map<String, String> environment(String service, int reachedOn) {
        String name = nameFor(service);
        return DatabasePart.environment(
                "jdbc:postgresql://127.0.0.1:%s/%s".formatted(reachedOn, name),
                role(name),
                Optional.of(role(ownerOf(name))));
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
