package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** A minimal HTTP server. Replace it with the server of your choice. */
public final class Main {

    public static void main(String[] arguments) throws Exception {
        var environment = System.getenv();
        var database = database(
                environment.getOrDefault("DATASOURCES_DEFAULT_URL", "jdbc:postgresql://localhost/postgres"),
                environment.getOrDefault("MESSAGING_MIGRATIONS_USERNAME", "postgres"),
                environment.getOrDefault("MESSAGING_MIGRATIONS_PASSWORD", "postgres"));
        // Warren records its metrics in Micrometer's global registry by default.
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Metrics.addRegistry(meters);
        var service = new Shop(database, environment.getOrDefault("BROKER_URI", "amqp://localhost"));
        int port = Integer.parseInt(environment.getOrDefault("MICRONAUT_SERVER_PORT", "8080"));
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        server.createContext("/", http -> route(service, meters, http));
        server.start();
        service.warren.registry().announce("127.0.0.1", port, "1.0", List.of());
        Runtime.getRuntime().addShutdownHook(new Thread(service.warren::stop));
    }

    static DataSource database(String url, String user, String password) throws IOException, SQLException {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setPassword(password);
        try (var script = Main.class.getResourceAsStream("/schema.sql");
                var connection = pool.getConnection()) {
            Sql.update(connection, new String(script.readAllBytes(), UTF_8));
        }
        return pool;
    }

    private static void route(Shop service, PrometheusMeterRegistry meters, HttpExchange http) throws IOException {
        var uri = http.getRequestURI();
        String[] query = uri.getQuery() == null ? new String[0] : uri.getQuery().split("=", 2);
        try {
            switch (http.getRequestMethod() + " " + uri.getPath() + (query.length == 2 ? "?" + query[0] : "")) {
                case "POST /orders?item" -> answer(http, 200, service.place(query[1]));
                case "POST /shelf?item" -> answer(http, 200, service.restock(query[1]));
                case "GET /parcels" -> answer(http, 200, service.parcels());
                case "GET /health/readiness" -> answer(http, service.warren.isReady() ? 200 : 503, "{}");
                case "GET /health/liveness" -> answer(http, service.warren.isAlive() ? 200 : 503, "{}");
                case "GET /prometheus" -> answer(http, 200, meters.scrape().stripTrailing());
                default -> answer(http, 404, "Use POST /orders?item=, POST /shelf?item= or GET /parcels");
            }
        } catch (SQLException | RuntimeException e) {
            answer(http, 500, e.getMessage());
        }
    }

    private static void answer(HttpExchange http, int status, Object text) throws IOException {
        try (http) {
            http.getResponseHeaders().add("Content-Type", "text/plain; charset=utf-8");
            http.sendResponseHeaders(status, 0);
            http.getResponseBody().write((text + "\n").getBytes(UTF_8));
        }
    }
}
