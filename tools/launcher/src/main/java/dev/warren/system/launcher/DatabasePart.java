package dev.warren.system.launcher;

import dev.warren.fixtures.EarlyStart;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.messaging.database.Sql;
import dev.warren.system.launcher.State.Database;
import dev.warren.system.shop.DatabaseAccess;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.Variables;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** One database for each service: the one that WARREN_JDBC_URL_… names, or else one in a local PostgreSQL. */
public final class DatabasePart {
    private static final int LOGIN_SECONDS = 10;

    private final Home home;
    private final LocalPostgres postgres;
    private final Map<String, String> environment;

    public DatabasePart(Home home, Map<String, String> environment) {
        this.home = home;
        this.postgres = LocalPostgres.in(home.postgres(), home.programs());
        this.environment = environment;
    }

    boolean isRunning(Database database) {
        return database.process() == null || database.process().isAlive();
    }

    public boolean isOursRunning() {
        return postgres.isRunning();
    }

    /**
     * Returns whether the shop needs local databases and has none yet. The server's folder cannot tell, because the
     * script starts the server during the build. A database gets its password when it is created.
     */
    public boolean isNew() {
        List<Service> local = Service.ALL.stream()
                .filter(service -> !environment.containsKey(service.databaseVariable()))
                .toList();
        return !local.isEmpty()
                && (!Files.exists(home.postgres())
                        || local.stream().noneMatch(it -> home.hasSecret("database-" + it.database())));
    }

    /** Returns once every database of these services exists. Everything that it starts is registered with the undo. */
    Database ensure(List<Service> services, @Nullable Database before, Undo undo) {
        List<Service> ownDatabases = services.stream()
                .filter(service -> !environment.containsKey(service.databaseVariable()))
                .toList();
        if (!ownDatabases.isEmpty() && !postgres.isRunning()) {
            int port = port(before);
            RotatingLog.rotateIfFull(postgres.log());
            undo.starting(() -> postgres.start(port), LocalPostgres::stop);
        }
        ownDatabases.forEach(
                service -> postgres.createDatabase(service.database(), owner(service), application(service)));
        Map<String, String> urls = new LinkedHashMap<>();
        for (Service service : services) {
            urls.put(service.label(), access(service).url());
        }
        return new Database(
                urls, ownDatabases.isEmpty() ? null : postgres.process().orElseThrow());
    }

    /** Returns the environment variables that connect a service to its database. */
    public Map<String, String> environmentOf(Service service) {
        DatabaseAccess access = access(service);
        return Variables.ofDatabase(access.url(), access.application(), access.owner());
    }

    private DatabaseAccess access(Service service) {
        String given = environment.get(service.databaseVariable());
        return given == null
                ? new DatabaseAccess(
                        postgres.jdbcUrl(service.database()), application(service), Optional.of(owner(service)))
                : DatabaseAccess.of(given);
    }

    /** Returns an unpooled data source that logs in as the service. */
    DataSource of(Service service) {
        return access(service).asApplication();
    }

    /**
     * Reads the database of a service. A local server that is stopped runs only for this call.
     *
     * @param before the server that running services know
     */
    <T> T read(Service service, @Nullable Database before, Sql.Work<T> work) throws SQLException {
        boolean isStopped = !environment.containsKey(service.databaseVariable()) && !postgres.isRunning();
        if (isStopped) {
            postgres.start(port(before));
        }
        try {
            DataSource database = of(service);
            database.setLoginTimeout(LOGIN_SECONDS);
            return Sql.transact(database, work);
        } finally {
            if (isStopped) {
                postgres.stop();
            }
        }
    }

    /** Like {@link #of}, as the role that creates the tables. */
    DataSource asOwner(Service service) {
        return access(service).asOwner();
    }

    /** Stops the local server if it is running. Returns false if it had to be killed. */
    public boolean stop() {
        return postgres.stop();
    }

    /** Services that still run know the old port. */
    private int port(@Nullable Database before) {
        if (before != null && before.process() != null) {
            PortHolder.requireFree(
                    postgres.port(), "PostgreSQL (the running services are configured to use this port)");
            return postgres.port();
        }
        return new KeptPorts(home).server("database", EarlyStart.DATABASE_PORT);
    }

    private DatabaseRole application(Service service) {
        return new DatabaseRole(service.database(), home.secret("database-" + service.database()));
    }

    private DatabaseRole owner(Service service) {
        String name = service.database() + "_owner";
        return new DatabaseRole(name, home.secret("database-" + name));
    }
}
