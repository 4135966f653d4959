package com.example.forwarder;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.console.WarrenConsole;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;

/** The running service: its handler, its health probes, its metrics and its console. */
public record Main(HikariDataSource database, Warren warren, HttpServer server) implements AutoCloseable {

    public static void main(String[] arguments) throws InterruptedException, IOException {
        Main service = start(new Settings(System.getenv()));
        Runtime.getRuntime().addShutdownHook(new Thread(service::close));
    }

    static Main start(Settings settings) throws InterruptedException, IOException {
        var webhooks = new Webhooks(settings.receiver());
        Optional<String> password = settings.consolePassword();
        String host = settings.get("MICRONAUT_SERVER_HOST", "127.0.0.1");
        int port = Integer.parseInt(settings.get("MICRONAUT_SERVER_PORT", "8080"));
        var server = HttpServer.create(new InetSocketAddress(host, port), 0);

        var database = new HikariDataSource();
        database.setJdbcUrl(settings.get("DATASOURCES_DEFAULT_URL", "jdbc:postgresql://localhost/postgres"));
        database.setUsername(settings.get("DATASOURCES_DEFAULT_USERNAME", "postgres"));
        database.setPassword(settings.get("DATASOURCES_DEFAULT_PASSWORD", "postgres"));
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Warren warren = webhooks.addTo(Warren.service("forwarder"))
                .database(database)
                .meterRegistry(meters)
                .set("messaging.migrations.username", settings.get("MESSAGING_MIGRATIONS_USERNAME", database.getUsername()))
                .set("messaging.migrations.password", settings.get("MESSAGING_MIGRATIONS_PASSWORD", database.getPassword()))
                .broker(settings.get("BROKER_URI", "amqp://localhost"))
                .start();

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
        // Without a password, the console admits only the shop: its page, and the link there unless it is secured.
        boolean isForShop = password.isEmpty() && Boolean.parseBoolean(settings.get("WARREN_CONSOLE_ENABLED", "true"));
        if (isForShop || password.isPresent()) {
            var console = server.createContext("/warren", WarrenConsole.of(warren).handler((user, role) -> true));
            password.map(Main::login).ifPresent(console::setAuthenticator);
        }
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
        Map<String, String> links = isForShop ? Map.of("console", "/warren") : Map.of();
        warren.registry().announce(host, server.getAddress().getPort(), "1.0", List.of(), links);
        return new Main(database, warren, server);
    }

    /** Any user name is accepted, and appears in the audit log. */
    private static BasicAuthenticator login(String password) {
        return new BasicAuthenticator("forwarder", UTF_8) {
            @Override
            public boolean checkCredentials(String user, String given) {
                return MessageDigest.isEqual(given.getBytes(UTF_8), password.getBytes(UTF_8));
            }
        };
    }

    @Override
    public void close() {
        server.stop(0);
        warren.stop();
        database.close();
    }
}
