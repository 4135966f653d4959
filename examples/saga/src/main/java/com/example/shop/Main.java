package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.console.WarrenConsole;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts the service, places three orders, and serves the console, the health probes and the metrics. */
public final class Main {

    public static void main(String[] arguments) throws Exception {
        var environment = System.getenv();
        var database = new HikariDataSource();
        database.setJdbcUrl(environment.getOrDefault("DATASOURCES_DEFAULT_URL", "jdbc:postgresql://localhost/postgres"));
        database.setUsername(environment.getOrDefault("MESSAGING_MIGRATIONS_USERNAME", "postgres"));
        database.setPassword(environment.getOrDefault("MESSAGING_MIGRATIONS_PASSWORD", "postgres"));
        // Warren records its metrics in Micrometer's global registry by default.
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Metrics.addRegistry(meters);
        Warren warren = Shop.start(database, environment.getOrDefault("BROKER_URI", "amqp://localhost"));
        // The participants are in this service, and receive nothing until its queue exists.
        warren.awaitBroker(Duration.ofMinutes(1));
        Shop.placeSampleOrders(warren);

        int port = Integer.parseInt(environment.getOrDefault("MICRONAUT_SERVER_PORT", "8080"));
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
        if (Boolean.parseBoolean(environment.getOrDefault("WARREN_CONSOLE_ENABLED", "true"))) {
            // Without an authenticator, only the link on an unsecured shop's page signs in.
            server.createContext("/warren", WarrenConsole.of(warren).handler((user, role) -> false));
        }
        server.createContext("/health/readiness", http -> {
            try (http) {
                http.sendResponseHeaders(warren.isReady() ? 200 : 503, -1);
            }
        });
        server.createContext("/health/liveness", http -> {
            try (http) {
                http.sendResponseHeaders(warren.isAlive() ? 200 : 503, -1);
            }
        });
        server.createContext("/prometheus", http -> {
            try (http) {
                http.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
                http.sendResponseHeaders(200, 0);
                http.getResponseBody().write(meters.scrape().getBytes(UTF_8));
            }
        });
        server.start();
        warren.registry().announce("127.0.0.1", port, "1.0", List.of(), Map.of("console", "/warren"));
        Runtime.getRuntime().addShutdownHook(new Thread(warren::stop));
    }
}
