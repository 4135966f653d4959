package dev.warren.internal.publish;

import dev.warren.internal.events.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that are due at a shutdown, and deletes their rows. The table does not show which of them this
 * instance has stored, so a row that is not in memory waits for its claim to expire, or for its instance to send it.
 */
public record OutboxDrain(OutboxSweep sweep, Machine machine) {

    private static final Logger log = LoggerFactory.getLogger(OutboxSweep.class);

    /** A message that is published but not deleted before the deadline is sent twice. */
    private static final Duration FOR_LAST_CONFIRMS = Duration.ofSeconds(2);

    /** Call it on the sweep's thread, after its last round. */
    public void until(Instant deadline) throws InterruptedException {
        Instant began = machine.now();
        SweepTransactions transactions = sweep.transactions;
        send(began, deadline);
        if (!transactions.hasFailed()) {
            transactions.attempt(() -> reportUnsent(transactions.run(it -> sweep.outbox.countDue(it, began))));
        }
        if (transactions.hasFailed()) {
            log.warn("The outbox could not be checked at shutdown. Any events in it wait for another instance or the"
                    + " next start");
        }
    }

    private void send(Instant began, Instant deadline) throws InterruptedException {
        Instant sendUntil = deadline.minus(FOR_LAST_CONFIRMS);
        Instant expiresInTime = sendUntil.minus(sweep.settings.claimAge());
        Instant lastClaim = expiresInTime.isBefore(began) ? expiresInTime : began;
        var pause = new CountDownLatch(1);
        var hasUnsent = new AtomicBoolean();
        do {
            Instant now = machine.now();
            sweep.transactions.collectConfirms();
            sweep.refused.store(now);
            hasUnsent.set(false);
            if (now.isBefore(sendUntil)) {
                sweep.transactions.attempt(() -> hasUnsent.set(sweep.claimIfUnsent(began, lastClaim, now)));
            } else {
                sweep.outgoing.releaseWaiting(Duration.ZERO);
                sweep.transactions.deleteConfirmed();
            }
        } while (!sweep.transactions.hasFailed()
                && (hasUnsent.get() || sweep.outgoing.holdsMessages())
                && sweep.outgoing.isBrokerAvailable()
                && machine.now().isBefore(deadline.minus(FOR_LAST_CONFIRMS.dividedBy(4)))
                && !machine.happens(pause, SweepSchedule.TICK_WHILE_DRAINING));
    }

    private static void reportUnsent(long messages) {
        if (messages > 0) {
            log.warn(
                    "{} committed events are still in the outbox at shutdown: the broker is unavailable or has refused them,"
                            + " or the time was too short for them or for messaging.outbox.claim-age. Another instance or"
                            + " the next start sends them. To wait for them, call awaitIdle before close",
                    messages);
        }
    }
}
