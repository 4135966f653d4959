package dev.warren.internal.publish;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.publish.Outbox.Backlog;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the outbox rows that the broker has confirmed, measures the backlog, and claims the rows that no instance has
 * relayed. {@link #runOnce} is for one thread at a time; the other methods are thread-safe.
 */
public final class OutboxSweep {
    static final int MOST_CLAIMED = 1000;

    final Outbox outbox;
    final Outgoing outgoing;
    final OutboxConfiguration settings;
    final SweepTransactions transactions;
    final RefusedMessages refused;

    private final SweepSchedule schedule;
    private final CompletableFuture<Instant> stopBy = new CompletableFuture<>();
    private Set<UUID> heldAtLastPoll = Set.of();
    private int claimLimit = MOST_CLAIMED;
    private volatile Backlog backlog = new Backlog(0, null);

    /** Moves an outbox row to the dead letters. */
    public interface Parking {
        void park(Connection transaction, UUID id, String reason, Instant now) throws SQLException;
    }

    /** Creates a sweep that leaves the messages that the broker cannot take in the outbox. */
    public OutboxSweep(Transactions transactions, Outbox outbox, Outgoing outgoing, OutboxConfiguration settings) {
        this(transactions, outbox, outgoing, settings, (transaction, id, reason, now) -> {
            throw new IllegalStateException("this runtime has no dead-letter table");
        });
    }

    public OutboxSweep(
            Transactions transactions,
            Outbox outbox,
            Outgoing outgoing,
            OutboxConfiguration settings,
            Parking parking) {
        this.outbox = outbox;
        this.outgoing = outgoing;
        this.settings = settings;
        schedule = outgoing.sweeps;
        this.transactions = new SweepTransactions(transactions, outbox, outgoing, this::failed);
        refused = new RefusedMessages(this.transactions, parking);
    }

    public Backlog backlog() {
        return backlog;
    }

    public int capacity() {
        return settings.capacity();
    }

    public boolean isFull() {
        return backlog.messages() >= settings.capacity();
    }

    /** The gauges read the last measurement, so no scrape waits for the database. */
    public void measure(MeterRegistry meters, InstantSource clock) {
        Gauge.builder("warren.outbox.pending", this, it -> it.backlog.messages())
                .description("Messages in the outbox that are committed but not yet confirmed by the broker")
                .register(meters);
        Gauge.builder("warren.outbox.capacity", this, OutboxSweep::capacity)
                .description("Number of pending outbox messages at which the service starts to reject commands")
                .register(meters);
        Gauge.builder(
                        "warren.outbox.oldest.age",
                        () -> backlog.age(clock.instant()).toMillis() / 1000.0)
                .description("Age of the oldest pending message in the outbox; 0 if there is none")
                .baseUnit("seconds")
                .register(meters);
    }

    public boolean isIdle() {
        return schedule.polls.isIdle();
    }

    /**
     * Checks that the outbox of an idle sweep is still empty, in a transaction that another job runs anyway. That saves the
     * sweep's next poll. Without these calls, the sweep polls itself.
     */
    public void checkWhileIdle(Connection transaction, Instant now) throws SQLException {
        if (!schedule.polls.isIdle()) {
            return;
        }
        if (outbox.backlog(transaction, 1).isEmpty()) {
            schedule.foundEmpty(now);
        } else {
            schedule.polls.wake();
            schedule.startRound();
        }
    }

    /** Why the database cannot be used, or null. */
    public @Nullable String outage() {
        return transactions.outage();
    }

    /** Runs until {@link #stop}, and returns the deadline for the {@link OutboxDrain}. */
    public Instant run(Machine machine) throws InterruptedException {
        do {
            runOnce(machine.now());
            schedule.awaitRound(pause(machine.now()));
        } while (!stopBy.isDone());
        return stopBy.join();
    }

    Duration pause(Instant now) {
        return schedule.pause(now, transactions.hasFailed(), outgoing.isHalfEmpty());
    }

    /** @param deadline when the outbox is left as it is */
    public void stop(Instant deadline) {
        stopBy.complete(deadline);
        schedule.startRound();
    }

    /** Does what is due. A failure is reported, and the work is repeated a second later. */
    public void runOnce(Instant now) {
        boolean isPublishing = outgoing.isPublishing();
        boolean isPoll = schedule.beginRound(now, isPublishing);
        if (transactions.hasFailed() && !isPoll) {
            return;
        }
        refused.store(now);
        boolean hasNewConfirms = transactions.collectConfirms();
        if (schedule.deletesNow(isPoll, hasNewConfirms, transactions.confirmed(), outgoing.isHalfEmpty())) {
            transactions.deleteConfirmed();
        }
        // A backlog drains as fast as it is confirmed.
        if (isPoll || (isPublishing && schedule.expectsRows && outgoing.isHalfEmpty())) {
            transactions.attempt(() -> claim(now, isPublishing, isPoll));
        }
    }

    /** Claims if a message that was due at {@code due} has a claim from {@code lastClaim} or earlier, and returns whether one has. */
    boolean claimIfUnsent(Instant due, Instant lastClaim, Instant now) throws SQLException {
        boolean isPublishing = outgoing.isPublishing();
        boolean hasUnsent = transactions.run(transaction -> {
            renewClaims(transaction, now, isPublishing);
            return outbox.hasUnsent(transaction, due, lastClaim);
        });
        if (hasUnsent) {
            schedule.expectsRows = true;
            claim(now, isPublishing, /* measures= */ false);
        }
        return hasUnsent;
    }

    private void claim(Instant now, boolean isPublishing, boolean measures) throws SQLException {
        boolean expectsRows = schedule.expectsRows;
        schedule.expectsRows = false;
        int room = isPublishing ? Math.min(outgoing.room(), claimLimit) : 0;
        List<Message> claimed = transactions.run(transaction -> {
            if (schedule.mayHaveFutureClaims) {
                outbox.correctFutureClaims(transaction, now);
            }
            if (measures) {
                renewClaims(transaction, now, isPublishing);
                measureBacklog(transaction, isPublishing);
            }
            return room == 0 || (!expectsRows && backlog.isEmpty())
                    ? List.of()
                    : outbox.claim(transaction, now, settings.claimAge(), room, outgoing.roomForLarge());
        });
        schedule.mayHaveFutureClaims = false;
        transactions.pollSucceeded();
        claimLimit = Math.min(MOST_CLAIMED, claimLimit + 1 + claimLimit / 8);
        // Large messages are claimed as others leave, so there may be more of them.
        schedule.expectsRows = room > 0
                && (claimed.size() == room || claimed.stream().anyMatch(it -> it.body().length > MessageSize.SMALL));
        outgoing.offer(claimed);
    }

    private void measureBacklog(Connection transaction, boolean isPublishing) throws SQLException {
        boolean wasQuiet = schedule.polls.begin();
        backlog = outbox.backlog(transaction, settings.capacity());
        if (wasQuiet && isPublishing && backlog.isEmpty()) {
            schedule.polls.foundNothing();
        }
    }

    /** An instance that cannot publish lets its claims expire, so that another one takes over. */
    private void renewClaims(Connection transaction, Instant now, boolean isPublishing) throws SQLException {
        Set<UUID> held = isPublishing ? outgoing.heldIds() : Set.of();
        List<UUID> slow = heldAtLastPoll.stream().filter(held::contains).toList();
        heldAtLastPoll = held;
        if (!slow.isEmpty()) {
            outbox.renewClaims(transaction, slow, now);
        }
    }

    private void failed(Action action) {
        schedule.polls.wake();
        if (action == Action.REPEAT) {
            schedule.polls.hurry();
        } else if (action != Action.OUTAGE) {
            // The statement may have exceeded its time limit.
            claimLimit = Math.max(1, claimLimit / 4);
        }
    }
}
