package dev.warren.internal.recovery;

import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the missing events of an approved gap through the outbox. Each batch is committed together with its journal
 * offset, so it is delivered once, whichever instances take part or crash. Use each object once.
 */
final class GapDelivery implements Comparison.Sink {

    /** Far below the outbox's capacity, at which the service would reject commands. */
    private static final int MOST_UNSENT = 4_000;

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final @Nullable OpenGap gap;
    private final CompletableFuture<?> stopping;
    private final Outbox outbox = new Outbox();
    private long offset;

    /** @param gap null for a period, whose progress is not stored */
    GapDelivery(RecoveryContext context, @Nullable OpenGap gap, CompletableFuture<?> stopping) {
        this.stopping = stopping;
        this.context = context;
        this.gap = gap;
        offset = gap == null ? OpenGap.NOT_STARTED : gap.offset();
    }

    @Override
    public boolean accept(Comparison.Batch batch) throws SQLException, InterruptedException {
        if (batch.missing().isEmpty() && batch.omitted().isEmpty()) {
            return true;
        }
        long began = System.nanoTime();
        while (Sql.transact(context.database(), it -> outbox.backlog(it, MOST_UNSENT))
                        .messages()
                >= MOST_UNSENT) {
            // The outbox has no notification for this.
            if (Waits.happens(stopping, Duration.ofMillis(250)) || System.nanoTime() - began > LONGEST_WAIT.toNanos()) {
                return false;
            }
        }
        Optional<List<Message>> stored = Sql.transact(context.database(), it -> store(it, batch));
        if (stored.isEmpty()) {
            return false;
        }
        context.relay().accept(stored.get());
        offset = gap == null || gap.approvedBy() == null ? offset : batch.offset();
        return true;
    }

    /** Returns empty if another instance is ahead, or if the gap has changed. */
    private Optional<List<Message>> store(Connection transaction, Comparison.Batch batch) throws SQLException {
        var open = gap == null ? null : context.table().lock(transaction, gap.id());
        if (gap != null && (open == null || open.state() != gap.state() || open.offset() != offset)) {
            return Optional.empty();
        }
        Instant now = context.clock().instant();
        var messages =
                new ArrayList<>(batch.missing().stream().map(Candidate::message).toList());
        // Ordered events, such as the erasure itself, would otherwise wait for these.
        for (Candidate it : batch.omitted()) {
            new Inbox().insert(transaction, List.of(it.inboxId()), now);
            var order = new Resequencer(
                    context.service(), it.subscriber().recipient().name());
            messages.addAll(order.release(transaction, List.of(it.id())));
        }
        outbox.insert(transaction, messages, now);
        if (gap != null && gap.approvedBy() != null) {
            context.table().set(transaction, "gap_offset = ?", batch.offset());
        }
        return Optional.of(messages);
    }
}
