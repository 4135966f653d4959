package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.SocketListener;
import dev.warren.internal.connections.ConnectionWatchdog;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.LoggerFactory;

/** The database accepts a connection, and stops answering before the login is complete. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class StalledLoginIT {

    @AutoClose
    private final Workshop shop = new Workshop();

    private final AtomicBoolean stallsNext = new AtomicBoolean();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    StalledLoginIT() throws SQLException {}

    @Test
    void a_login_on_the_calling_thread_has_a_deadline() throws Exception {
        try (var proxy = proxy()) {
            var direct = new PGSimpleDataSource();
            direct.setUrl(url(proxy));
            stallsNext.set(true);

            assertThatThrownBy(() -> Sql.select(direct, "select 1", row -> true))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(FailurePolicy.kindOf(e).mayBeOutage())
                                    .isTrue());
            assertThat(Sql.select(direct, "select 1", row -> true)).hasSize(1);
        } finally {
            ended.complete(null);
        }
    }

    @Test
    void a_login_on_the_thread_of_a_pool_is_logged_with_the_remedy() throws Exception {
        var log = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(ConnectionWatchdog.class);
        var logged = new ListAppender<ILoggingEvent>();
        logged.list = new CopyOnWriteArrayList<>();
        logged.start();
        log.addAppender(logged);
        try (var proxy = proxy();
                var pool = new HikariDataSource();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            pool.setPoolName("stalling");
            pool.setJdbcUrl(url(proxy));
            pool.setMinimumIdle(0);
            pool.setInitializationFailTimeout(-1);
            pool.setConnectionTimeout(Await.LIMIT.toMillis());
            stallsNext.set(true);
            var query = threads.submit(() -> Sql.select(pool, "select 1", row -> true));

            await().untilAsserted(() -> assertThat(logged.list)
                    .anyMatch(it -> it.getFormattedMessage().matches(".*stalling.*loginTimeout=15.*")));
            ended.complete(null);
            assertThat(query.get()).hasSize(1);
        } finally {
            ended.complete(null);
            log.detachAppender(logged);
        }
    }

    /** The driver has a timeout only for the server's answer to a request for TLS. */
    private String url(SocketListener proxy) {
        return "jdbc:postgresql://127.0.0.1:%s%s?sslmode=disable&user=%s&password=%s"
                .formatted(proxy.port(), server().getPath(), shop.database.getUsername(), shop.database.getPassword());
    }

    private URI server() {
        return URI.create(shop.database.getJdbcUrl().substring("jdbc:".length()));
    }

    private SocketListener proxy() {
        return new SocketListener(ServerSocketFactory.getDefault(), client -> {
            try (client;
                    var server = new Socket(server().getHost(), server().getPort())) {
                if (stallsNext.getAndSet(false)) {
                    ended.join();
                } else {
                    Thread.ofVirtual()
                            .start(new FutureTask<>(
                                    () -> server.getInputStream().transferTo(client.getOutputStream())));
                    client.getInputStream().transferTo(server.getOutputStream());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
