package dev.warren.internal.recovery;

import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.recovery.OpenGap.Hold;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Recovery;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this instance may take messages from its queues and send delayed events. Before the first delivery,
 * and again after an outage of the database, it reads the broker's marker. An exchange of the markers would not do,
 * because that has to publish, and only consumers can end a broker's alarm. Thread-safe.
 */
final class WorkHold {

    private static final Logger log = LoggerFactory.getLogger(Recovery.class);

    private final RecoveryContext context;
    private final Runnable requestExchange;
    private final CountDownLatch firstExchange = new CountDownLatch(1);
    private volatile boolean hasRead;
    private volatile boolean needsRead = true;
    private volatile boolean isForeign;
    private volatile Hold stored = Hold.NONE;
    private volatile @Nullable Long failingSince;

    WorkHold(RecoveryContext context, Runnable requestExchange) {
        this.context = context;
        this.requestExchange = requestExchange;
    }

    void observe(@Nullable MarkerRow row) {
        stored = row == null ? Hold.NONE : row.hold();
        if (row != null && row.isDisposable()) {
            endRead();
        }
    }

    /** @param isOwner whether the exchange has replaced the broker's marker */
    void exchanged(boolean isOwner) {
        isForeign = !isOwner;
        endRead();
        firstExchange.countDown();
    }

    private void endRead() {
        hasRead = true;
        needsRead = false;
    }

    void requestRead() {
        failingSince = null;
        needsRead = true;
    }

    /** Returns false if the read has to be repeated. Blocks for a few seconds at most. The tables must exist. */
    boolean readIfNeeded() throws InterruptedException {
        if (needsRead) {
            read();
        }
        return !needsRead;
    }

    private synchronized void read() throws InterruptedException {
        if (!needsRead || context.links().consuming().current().isEmpty()) {
            return;
        }
        MarkerRow row = null;
        try {
            row = context.row().orElse(null);
            row = row != null ? row : Sql.transact(context.database(), context.table()::lock);
            observe(row);
            Marker found = needsRead
                    ? MarkerQueue.peek(context.broker(), context.service().name())
                    : null;
            if (found != null && isInDoubt(row, found) && needsRead) {
                isForeign = true;
                requestExchange.run();
            }
            endRead();
        } catch (IOException | SQLException | RuntimeException e) {
            log.debug("The marker cannot be read: {}", e.toString());
            if (BrokerFailures.isMissingRight(e) || (hasRead && row != null) || (hasWaited() && !mayBeSecond(row))) {
                endRead();
            }
        }
    }

    /** A marker that cannot be read proves nothing, so it must not stop the service for long. */
    private boolean hasWaited() {
        long since = Objects.requireNonNullElseGet(failingSince, System::nanoTime);
        failingSince = since;
        return System.nanoTime() - since > 2 * context.settings().interval().toNanos();
    }

    /** A new or moved database can wait for the marker without harm while other instances consume. */
    private boolean mayBeSecond(@Nullable MarkerRow row) {
        try {
            return row != null
                    && (row.written().isEmpty() || row.hasMoved())
                    && context.isConsumed(Set.of(context.service().queue()));
        } catch (IOException | RuntimeException brokerIsLost) {
            return true;
        }
    }

    private boolean isInDoubt(MarkerRow row, Marker found) throws IOException {
        if (row.knows(found.id())) {
            return !hasRead && row.hasMoved() && context.isConsumed(found.queues());
        }
        return !hasRead || !row.isLessThanMinuteBehind(found, context.settings().interval());
    }

    /** Blocks until the first exchange has decided about a marker that this database does not know. */
    void awaitDecision(Duration timeout) throws InterruptedException {
        if (holdsQueues()) {
            var unused = firstExchange.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    boolean holdsQueues() {
        return !hasRead || isForeign || stored == Hold.ALL;
    }

    boolean holdsDelayedEvents() {
        return needsRead || isForeign || stored != Hold.NONE;
    }

    /** Returns why the queues are held, or null if they are not, or only until the first read. */
    @Nullable
    String reason() {
        if (stored == Hold.ALL) {
            return "the queues, delayed events and deadlines are held until an operator recovers or dismisses the gap";
        }
        if (!hasRead && failingSince != null) {
            return "the queues, delayed events and deadlines are held until the broker's marker can be read";
        }
        return isForeign
                ? "the queues, delayed events and deadlines are held while another database may be using the queues"
                : null;
    }
}
