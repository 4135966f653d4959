package dev.warren.system.page;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.console.internal.Console;
import dev.warren.console.internal.SpanSource;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.Retries;
import dev.warren.system.launcher.ConsoleToken;
import dev.warren.system.rig.Guest;
import dev.warren.system.rig.Rig;
import dev.warren.system.topology.DescribedService;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The template {@code loyalty} without a framework, in this JVM. Its handler fails until it is fixed. */
final class Loyalty implements AutoCloseable {

    @Event("order.confirmed.v1")
    record OrderConfirmed(UUID orderId) {}

    @Event("loyalty.points-earned.v1")
    record PointsEarned(UUID orderId, String note) {}

    private static final String HANDLER = "order.confirmed.v1";

    /** The Authorization headers that it has received. */
    final Set<String> tokens = ConcurrentHashMap.newKeySet();

    volatile boolean isFixed;

    private final HikariDataSource pool = new HikariDataSource();
    private final Guest guest;
    private final Warren warren;
    private final HttpServer server;

    /** @param secretFile of the shop, if that is secured */
    Loyalty(Rig system, @Nullable Path secretFile) throws IOException, InterruptedException {
        var database = TestDatabase.fresh();
        pool.setJdbcUrl(database.jdbcUrl());
        pool.setUsername(database.owner());
        pool.setPassword(database.password());
        guest = Guest.on(system, DescribedService.in(Path.of("../../examples/loyalty")));
        var service = Warren.service("loyalty")
                .database(pool)
                .broker(guest.uri())
                .publishes(PointsEarned.class)
                .on(OrderConfirmed.class, this::award)
                .retries(OrderConfirmed.class, Retries.times(1, Duration.ofHours(1)));
        SpanSource spans = SpanSource.recent();
        spans.record(service, false);
        warren = service.start();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var noteToken = Filter.beforeHandler(
                "notes tokens",
                call -> tokens.addAll(call.getRequestHeaders().getOrDefault("Authorization", List.of())));
        var environment = secretFile == null
                ? Map.of(ConsoleToken.VARIABLE, Rig.CONSOLE_TOKEN)
                : Map.of("MICRONAUT_SECURITY_ENABLED", "true", "EDGE_SECURITY_SECRET_FILE", secretFile.toString());
        var console = Console.of(() -> warren, spans, environment);
        server.createContext("/warren", console.handler((user, role) -> false))
                .getFilters()
                .add(noteToken);
        server.start();
        warren.registry().announce("127.0.0.1", port(), "1.0", List.of(), Map.of("console", "/warren"));
    }

    private void award(OrderConfirmed order, Warren.Transaction transaction) throws SQLException {
        if (!isFixed) {
            throw new IllegalStateException("no points for " + Visit.MARKUP);
        }
        transaction.publish(new PointsEarned(order.orderId(), Visit.MARKUP));
    }

    void pause() throws InterruptedException {
        warren.pause(HANDLER);
    }

    void resume() {
        warren.resume(HANDLER);
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() throws IOException, InterruptedException, TimeoutException {
        warren.close();
        server.stop(0);
        pool.close();
        guest.close();
    }
}
