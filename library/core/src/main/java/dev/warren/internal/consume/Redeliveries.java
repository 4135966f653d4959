package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.events.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Replaces a message that has repeatedly returned to its queue with a copy, whose delivery count starts at zero. Without
 * that, pauses, restarts, crashes and consumer timeouts would add up to the queue's delivery limit. Thread-safe.
 *
 * <p>Any limit of 3 or more is therefore enough. A message can still reach it if the process repeatedly ends before the
 * copy is stored, if the database accepts the test write but rejects the real ones for several consumer timeouts, if a
 * large body repeatedly finds no room in the heap, or if another program consumes the queue.
 */
final class Redeliveries {
    /** Not 1, because a copy goes to the end of the queue, and a single restart should keep the order. */
    private static final int RETURNS_BEFORE_COPY = 2;

    /** The header that names the outbox row of a copy. */
    private static final String OUTBOX_ID = "warren-outbox-id";

    private record Replacement(Delivery delivery, Message copy) {}

    private final ServiceContext context;
    private final Outages outages;
    private final Background background;
    private final Acknowledgements acknowledgements;
    private final Queue<Replacement> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger jobs = new AtomicInteger();

    Redeliveries(ServiceContext context, Outages outages, Background background, Acknowledgements acknowledgements) {
        this.context = context;
        this.outages = outages;
        this.background = background;
        this.acknowledgements = acknowledgements;
    }

    static boolean needsCopy(Delivery delivery) {
        return CrashCounters.deliveryCount(delivery) >= RETURNS_BEFORE_COPY;
    }

    /**
     * Commits the copy to the outbox and acknowledges the delivery. Never blocks.
     *
     * @param isAddressed false if the delivery is for all handlers that its queue serves
     */
    void replace(Delivery delivery, Recipient recipient, String queue, boolean isAddressed) {
        Message copy = FailedMessages.forwarded(recipient, queue, delivery);
        var headers = new HashMap<>(Headers.of(copy.properties()));
        headers.put(CrashCounters.EARLIER_RETURNS, CrashCounters.returns(delivery));
        headers.put(OUTBOX_ID, copy.id().toString());
        if (!isAddressed) {
            headers.remove(Recipient.HEADER);
        }
        var properties = copy.properties().builder().headers(headers).build();
        waiting.add(new Replacement(delivery, copy.with(properties)));
        submit(delivery, () -> storeWaiting(delivery));
    }

    /** Runs the dispatch of a delivery after the waiting copies are stored, because its handler may crash the process. */
    void afterCopies(Delivery delivery, Runnable dispatch) {
        String row = delivery.envelope().getExchange().equals(context.service().ownExchange())
                ? Headers.text(delivery.properties(), OUTBOX_ID)
                : null;
        if (row == null && jobs.get() == 0) {
            dispatch.run();
            return;
        }
        submit(delivery, () -> {
            // The sweep would be too late: after each crash, the row would add another message that crashes.
            if (row != null && Predecessors.isId(row)) {
                outages.transact(delivery, transaction -> {
                    context.outbox().delete(transaction, List.of(UUID.fromString(row)));
                    return row;
                });
            }
            dispatch.run();
        });
    }

    private void submit(Delivery delivery, Settlement.Job job) {
        jobs.incrementAndGet();
        background.execute(() -> {
            try {
                Settlement.run(delivery, job);
            } finally {
                jobs.decrementAndGet();
            }
        });
    }

    /** One transaction for all of a channel, since up to a whole prefetch returns at once. */
    private void storeWaiting(Delivery delivery) throws AbandonedException {
        var batch = new ArrayList<Replacement>();
        waiting.removeIf(it -> it.delivery().channel() == delivery.channel() && batch.add(it));
        List<Message> copies = batch.stream().map(Replacement::copy).toList();
        if (!batch.isEmpty() && delivery.channel().isOpen()) {
            outages.transact(delivery, transaction -> {
                context.outbox().insert(transaction, copies, context.machine().now());
                return copies;
            });
            batch.forEach(it -> acknowledgements.finish(it.delivery()));
            acknowledgements.send();
            context.relay().send(copies);
        }
    }
}
