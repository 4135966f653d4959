package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.Message;
import dev.warren.local.Await;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class CommitWatcherTest {
    private final Outgoing relay = new Outgoing(1) {
        @Override
        public boolean isPublishing() {
            return true;
        }
    };

    @Test
    void without_messages_its_thread_waits_for_no_timer() throws InterruptedException {
        var queries = new CopyOnWriteArrayList<Thread>();
        var unavailable = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    queries.add(Thread.currentThread());
                    throw new SQLException("the database is unavailable");
                });
        var watcher = new CommitWatcher(unavailable, relay, Duration.ofSeconds(5));
        for (int messages : List.of(1, 2)) {
            watcher.relayOnceCommitted(
                    new Message(UUID.randomUUID(), "exchange", "key", new BasicProperties(), new byte[0]));
            await().until(() -> queries.size() == messages && queries.getFirst().getState() == Thread.State.WAITING);
        }

        watcher.close(Await.LIMIT);

        assertThat(queries.getFirst().isAlive()).isFalse();
    }

    @Test
    void closing_returns_while_the_database_does_not_answer() {
        var testEnded = new CountDownLatch(1);
        var unresponsive = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    testEnded.await();
                    throw new SQLException("the test has ended");
                });
        var watcher = new CommitWatcher(unresponsive, relay, Duration.ofSeconds(5));
        watcher.relayIfCommitted(
                List.of(new Message(UUID.randomUUID(), "exchange", "key", new BasicProperties(), new byte[0])));
        try {
            assertTimeoutPreemptively(Await.LIMIT, () -> watcher.close(Duration.ofMillis(10)));
        } finally {
            testEnded.countDown();
        }
    }
}
