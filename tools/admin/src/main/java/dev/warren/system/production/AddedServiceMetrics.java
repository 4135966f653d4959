package dev.warren.system.production;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.messaging.database.Sql;
import dev.warren.system.http.Edge;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A Prometheus exporter for one added service, which need not have metrics of its own. A scrape fails unless the
 * service is ready. The metrics have the names that the shop's services use, so the same alerts apply.
 *
 * @param database null if the service has none
 */
record AddedServiceMetrics(
        String service, Edge edge, @Nullable DataSource database) {

    /** The underscore keeps it from being the name of a service. */
    static final String CONTAINER = "added_metrics";

    /** The variables of a service that its exporter needs. */
    static final List<String> VARIABLES =
            List.of("DATASOURCES_DEFAULT_URL", "DATASOURCES_DEFAULT_USERNAME", "DATASOURCES_DEFAULT_PASSWORD");

    /** Prometheus allows a scrape ten seconds. */
    private static final int TIMEOUT_SECONDS = 3;

    record Scrape(int status, String text) {}

    /** Serves the metrics of each named service at {@code /SERVICE/metrics}. */
    public static void main(String[] services) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(8080), 0);
        for (String service : services) {
            var edge = new Edge(URI.create("http://%s:8080".formatted(service)));
            var metrics = new AddedServiceMetrics(service, edge, database(service, System.getenv()));
            server.createContext(path(service), metrics::answer);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    static String path(String service) {
        return "/%s/metrics".formatted(service);
    }

    /** Returns the name under which the exporter receives one of a service's variables. */
    static String variable(String service, String name) {
        return service.toUpperCase(Locale.ROOT).replace('-', '_') + "_" + name;
    }

    private static @Nullable DataSource database(String service, Map<String, String> environment) {
        String url = environment.get(variable(service, "DATASOURCES_DEFAULT_URL"));
        if (url == null || !url.startsWith("jdbc:postgresql:")) {
            return null;
        }
        var database = new PGSimpleDataSource();
        database.setURL(url);
        database.setUser(environment.get(variable(service, "DATASOURCES_DEFAULT_USERNAME")));
        database.setPassword(environment.get(variable(service, "DATASOURCES_DEFAULT_PASSWORD")));
        database.setConnectTimeout(TIMEOUT_SECONDS);
        database.setSocketTimeout(TIMEOUT_SECONDS);
        return database;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Scrape scrape = scrape();
            byte[] body = scrape.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(scrape.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    Scrape scrape() {
        if (!edge.within(Duration.ofSeconds(TIMEOUT_SECONDS)).isReady()) {
            return new Scrape(503, service + " is not ready\n");
        }
        try {
            return new Scrape(200, database == null ? "" : stored(database));
        } catch (SQLException e) {
            String problem = "The database of %s is unreadable: %s".formatted(service, Failures.reason(e));
            System.err.println(problem);
            return new Scrape(503, problem + "\n");
        }
    }

    /** A service that does not use the library has neither dead letters nor gaps in its database. */
    private String stored(DataSource tables) throws SQLException {
        if (Sql.select(tables, "select where to_regclass('dead_letter_audit') is not null", row -> true)
                .isEmpty()) {
            return "";
        }
        long parked = Sql.select(
                        tables, "select count(*) from dead_letters where status = 'PARKED'", row -> row.number("count"))
                .getFirst();
        return gauge("warren_dead_letters", parked)
                + gauge(
                        "warren_recovery_gap",
                        new StoredGap(tables, service).find().isPresent() ? 1 : 0);
    }

    private String gauge(String name, long value) {
        return "# TYPE %s gauge\n%s{application=\"%s\"} %s\n".formatted(name, name, service, value);
    }
}
