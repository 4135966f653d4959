package dev.warren.internal.amqp;

import com.rabbitmq.client.Channel;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.ProblemLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Suspends consumers while the database is unavailable. Each delivery that returns to a quorum queue counts towards the
 * queue's delivery limit, and during an outage all of them would return. Thread-safe.
 */
public final class ConsumerGate implements QueueReader.Gate {
    /** An idle service only reads, so nothing else would notice a read-only database before the next delivery. */
    private static final long INTERVAL = Duration.ofMinutes(1).toNanos();

    private static final long INTERVAL_AFTER_FAILURE = Duration.ofMillis(500).toNanos();

    /** The listeners run the probe, so it is not repeated while the broker is unavailable. */
    private static final long VALIDITY = Duration.ofSeconds(5).toNanos();

    /** Writes to the database without changing anything. */
    public interface Probe {
        void run() throws SQLException;
    }

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(ConsumerGate.class));
    private final BooleanSupplier isOutageKnown;
    private final Probe probe;
    private final ToIntFunction<Channel> unacknowledged;
    private volatile @Nullable String failure;
    private volatile boolean isProbing;
    private volatile long probedAt = System.nanoTime();

    /** @param isOutageKnown whether other work has met an outage; it must notice the end without a new delivery */
    public ConsumerGate(BooleanSupplier isOutageKnown, Probe probe, ToIntFunction<Channel> unacknowledged) {
        this.isOutageKnown = isOutageKnown;
        this.probe = probe;
        this.unacknowledged = unacknowledged;
    }

    /** Why the probe fails, or null. Never blocks. */
    public @Nullable String problem() {
        return isProbing || System.nanoTime() - probedAt < VALIDITY ? failure : null;
    }

    @Override
    public boolean isOpen(boolean isConsuming) {
        if (isOutageKnown.getAsBoolean()) {
            return false;
        }
        // A running consumer does not wait for the probe of another.
        if (!isConsuming || !isProbing) {
            probeIfDue(isConsuming);
        }
        return failure == null;
    }

    /** Returns a gate that never opens, but probes the database as that of a running consumer does. */
    public QueueReader.Gate closed() {
        var hasProbed = new AtomicBoolean();
        return isConsuming -> {
            var unused = isOpen(hasProbed.getAndSet(true));
            return false;
        };
    }

    private synchronized void probeIfDue(boolean isConsuming) {
        long interval = failure != null ? INTERVAL_AFTER_FAILURE : isConsuming ? INTERVAL : 0;
        if (System.nanoTime() - probedAt < interval) {
            return;
        }
        isProbing = true;
        try {
            probe.run();
            failure = null;
            problems.ended("database", "The database accepts writes again, and consuming resumes");
        } catch (SQLException | RuntimeException e) {
            failure = Failures.describeOutage(e);
            problems.occurred(
                    "database",
                    ("Consuming is paused, because %s. Messages stay queued, and consuming resumes automatically when"
                                    + " the database accepts writes")
                            .formatted(failure));
        } finally {
            probedAt = System.nanoTime();
            isProbing = false;
        }
    }

    @Override
    public int unacknowledged(Channel channel) {
        return unacknowledged.applyAsInt(channel);
    }
}
