package dev.warren.internal.consume;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.internal.log.ProblemLog;
import dev.warren.messaging.broker.Backoff;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.database.Availability;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets threads that consume wait for the database, and knows why they wait. Thread-safe. */
@API(status = INTERNAL)
public final class Outages {

    private static final Logger log = LoggerFactory.getLogger(Outages.class);

    /** The message is left unacknowledged, because the service stops or the broker has it again. */
    public static final class AbandonedException extends Exception {
        public AbandonedException() {
            super(null, null, false, false);
        }
    }

    private final ServiceContext context;
    private final ProblemLog problems = new ProblemLog(log);
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Map<Thread, String> waiting = new ConcurrentHashMap<>();

    Outages(ServiceContext context) {
        this.context = context;
    }

    /** Ends all waits, now and from now on. */
    public void stop() {
        stopping.countDown();
    }

    @Nullable
    public String cause() {
        return waiting.values().stream().findAny().orElse(null);
    }

    /** Commits work of the engine for a delivery, however many tries that takes. */
    public <T> T transact(Delivery delivery, Sql.Work<T> work) throws AbandonedException {
        return retry(delivery, () -> Availability.call(context.transactions(), work))
                .result();
    }

    /** Returns false at once if the database accepts writes; otherwise waits until it does and returns true. */
    public boolean awaitEnd(Delivery delivery) throws AbandonedException {
        return retry(delivery, () -> {
                    Availability.require(context.transactions());
                    return true;
                })
                .waited();
    }

    private record Retried<T>(T result, boolean waited) {}

    private interface Statements<T> {
        T run() throws SQLException;
    }

    private <T> Retried<T> retry(Delivery delivery, Statements<T> statements) throws AbandonedException {
        var backoff = newBackoff();
        try {
            while (true) {
                try {
                    T result = statements.run();
                    if (backoff.failures() > 0 || waiting.isEmpty()) {
                        problems.ended("database", "Messages no longer wait for the database");
                    }
                    return new Retried<>(result, backoff.failures() > 0);
                } catch (SQLException | RuntimeException e) {
                    await(delivery, e, backoff);
                }
            }
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }

    public static Backoff newBackoff() {
        return new Backoff(Duration.ofMillis(20), Duration.ofSeconds(2));
    }

    private void await(Delivery delivery, Exception failure, Backoff backoff) throws AbandonedException {
        String cause = Failures.describeOutage(failure);
        problems.occurred(
                "database",
                "Messages are waiting, because %s. Warren retries until the database accepts the work"
                        .formatted(cause));
        waiting.put(Thread.currentThread(), cause);
        pause(delivery, backoff);
    }

    public void pause(Delivery delivery, Backoff backoff) throws AbandonedException {
        try {
            if (context.machine().happens(stopping, backoff.next())) {
                throw new AbandonedException();
            }
        } catch (InterruptedException e) {
            log.debug("Ignored an interrupt flag that a handler left set on its thread", e);
        }
        if (!delivery.channel().isOpen()) {
            throw new AbandonedException();
        }
    }
}
