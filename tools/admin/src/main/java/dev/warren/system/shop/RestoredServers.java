package dev.warren.system.shop;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi;
import dev.warren.messaging.database.Sql;
import dev.warren.system.restore.RestoredShop;
import dev.warren.system.restore.RestoredShop.Database;
import dev.warren.system.topology.Listeners;
import dev.warren.system.topology.SystemTopology;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.postgresql.ds.PGSimpleDataSource;

/** Finds the broker and the databases of a stopped shop that runs in containers. */
public final class RestoredServers {

    private static final String URL_PREFIX = "WARREN_JDBC_URL_";
    private static final String REJECTED_BY_PG_HBA = "28000";

    private static final String OTHER_DATABASES = """
            select datname from pg_database where datallowconn and not datistemplate
              and current_setting('is_superuser') = 'on'""";

    private static final String MARKER_TABLES =
            "select oid::regclass::text as name from pg_class where relname = 'warren_markers' and relkind = 'r'";

    private RestoredServers() {}

    public static RestoredShop inContainer(ToolsContainer tools) {
        ManagementApi admin = tools.admin();
        String password = tools.secret("postgres/POSTGRES_PASSWORD");
        return new RestoredShop(
                admin,
                admin.connections(tools.host("rabbitmq"), 5672, SystemTopology.VHOST),
                withAddedServices(service -> tools.database(service, password)),
                Optional.of(tools.savedListeners()));
    }

    /** Returns empty unless the environment names the broker and all four databases. */
    public static Optional<RestoredShop> named(Map<String, String> environment) {
        var broker = new NamedBroker(environment);
        if (!broker.isNamed() || !Service.ALL.stream().allMatch(it -> environment.containsKey(it.databaseVariable()))) {
            return Optional.empty();
        }
        Listeners access = broker.listeners();
        var databases = withAddedServices(it -> DatabaseAccess.of(environment.getOrDefault(it.databaseVariable(), ""))
                .asOwner());
        environment.forEach((name, url) -> {
            if (name.startsWith(URL_PREFIX)
                    && Service.ALL.stream().noneMatch(it -> name.equals(it.databaseVariable()))) {
                addServicesOf(DatabaseAccess.of(url).asOwner(), databases);
            }
        });
        return Optional.of(new RestoredShop(access.admin(), access.broker(), databases, Optional.empty()));
    }

    /** A restore of the server includes the databases of added services, which a superuser can find. */
    private static Map<String, Database> withAddedServices(Function<Service, PGSimpleDataSource> ofShop) {
        var databases = new TreeMap<String, Database>();
        Service.ALL.forEach(it -> databases.put(it.label(), ofShop.apply(it)::getConnection));
        List<String> names;
        try (Connection orders = ofShop.apply(Service.ORDER).getConnection()) {
            names = Sql.select(orders, OTHER_DATABASES, row -> row.text("datname"));
        } catch (SQLException e) {
            throw notReached("the database of order-service", e);
        }
        for (String name : names) {
            PGSimpleDataSource other = ofShop.apply(Service.ORDER);
            other.setDatabaseName(name);
            addServicesOf(other, databases);
        }
        return databases;
    }

    private static void addServicesOf(PGSimpleDataSource database, Map<String, Database> databases) {
        try (Connection connection = database.getConnection()) {
            for (String table : Sql.select(connection, MARKER_TABLES, row -> row.text("name"))) {
                Sql.select(connection, "select service from " + table, row -> row.text("service"))
                        .forEach(service -> databases.putIfAbsent(service, database::getConnection));
            }
        } catch (SQLException e) {
            // Under Kubernetes, no role can connect to the operator's own databases.
            if (!REJECTED_BY_PG_HBA.equals(e.getSQLState())) {
                throw notReached("the database " + database.getDatabaseName(), e);
            }
        }
    }

    private static LocalException notReached(String what, SQLException cause) {
        return new LocalException("NOT_REACHED", "cannot read %s: %s".formatted(what, Failures.reason(cause)), cause);
    }
}
