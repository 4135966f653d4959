package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets threads that consume wait for the database, and knows why they wait. Thread-safe. */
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
        return retry(delivery, () -> Availability.call(context.transactions(), work));
    }

    public void testWrite() throws SQLException {
        Availability.require(context.transactions());
    }

    /**
     * Reports an outage and waits until the database accepts the test write. If that has not failed, only the work
     * itself can show the end of the outage: this then pauses once, and the report stands until {@link #stopWaiting}.
     */
    public void await(Delivery delivery, Verdict outage, Backoff backoff) throws AbandonedException {
        reportAndPause(delivery, outage.cause(), backoff);
        if (outage.testWriteFailed()) {
            retry(delivery, () -> {
                testWrite();
                return true;
            });
        }
    }

    /** Withdraws the calling thread's report of an outage, if it has made one. */
    public void stopWaiting() {
        if (waiting.remove(Thread.currentThread()) != null && stopping.getCount() > 0) {
            reportEnd();
        }
    }

    private interface Statements<T> {
        T run() throws SQLException;
    }

    private <T> T retry(Delivery delivery, Statements<T> statements) throws AbandonedException {
        var backoff = newBackoff();
        try {
            while (true) {
                try {
                    T result = statements.run();
                    if (waiting.isEmpty() || waiting.containsKey(Thread.currentThread())) {
                        reportEnd();
                    }
                    return result;
                } catch (SQLException | RuntimeException e) {
                    reportAndPause(delivery, e, backoff);
                }
            }
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }

    public static Backoff newBackoff() {
        return new Backoff(Duration.ofMillis(20), Duration.ofSeconds(2));
    }

    private void reportEnd() {
        problems.ended("database", "Messages no longer wait for the database");
    }

    private void reportAndPause(Delivery delivery, Throwable failure, Backoff backoff) throws AbandonedException {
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
