package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.health.Declared;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetter;
import io.opentelemetry.api.trace.Span;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Executes dead letters in transactions that are rolled back, each on the threads of its route. */
record DryRun(Transactions transactions, Dispatcher dispatcher, Settlement settlement) implements Trial {

    /** The one way to a rollback that every transaction manager knows. */
    private static final class RollbackException extends RuntimeException {}

    @Override
    public boolean skips(DeadLetter letter) {
        try {
            return isForPeer(letter) || !decode(letter).route().isTransactional();
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError reportedByTheDryRun) {
            return false;
        }
    }

    /** Returns whether only another instance has the handler of a dead letter. */
    private boolean isForPeer(DeadLetter letter) {
        var recipient = Recipient.of(dispatcher.service(), letter.handler());
        return dispatcher
                .peers()
                .handlers(Declared.Kind.HANDLER, recipient, letter.type())
                .anyMatch(it -> recipient.name() != null || it.name().isEmpty());
    }

    /** Throws what a delivery would fail with. */
    private IncomingEvent decode(DeadLetter letter) {
        var delivery = dispatcher.messages().identified(Delivery.stored(letter.properties(), letter.body()));
        ReceivedEvent event = dispatcher.messages().read(delivery.properties(), delivery.body());
        // The stored type can be missing or an alias.
        Route route = dispatcher
                .table()
                .named(Recipient.of(dispatcher.service(), letter.handler()).name(), event.type())
                .orElseThrow(() -> new NonRetryableException(Dispatcher.noHandler(letter.handler(), event.type())));
        Span span = Tracing.none().processing(route.queue(), delivery);
        return new IncomingEvent(route, delivery, event, route.recipient().inboxId(event.id()), span, settlement);
    }

    @Override
    public Future<List<String>> of(List<DeadLetter> letters) {
        var unreadable = new ArrayList<String>();
        var groups = new LinkedHashMap<Executor, Queue<IncomingEvent>>();
        for (DeadLetter letter : letters) {
            try {
                IncomingEvent event = decode(letter);
                groups.computeIfAbsent(event.route().dryRunThreads(), it -> new ArrayDeque<>())
                        .add(event);
            } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
                unreadable.add(Outcome.Failed.thrown(e, Retries.DEFAULT).reason());
            }
        }
        var isOver = new AtomicBoolean();
        var all = CompletableFuture.<List<String>>completedFuture(unreadable);
        for (var group : groups.entrySet()) {
            // One group after the other: their open transactions could wait for each other.
            all = all.thenApplyAsync(reasons -> addFailures(group.getValue(), reasons, isOver), group.getKey());
        }
        // A trial that has been cancelled must release its thread and its locks.
        var unused = all.whenComplete((reasons, failure) -> isOver.set(true));
        return all;
    }

    /** An event sees what those before it have stored, back to the last that ended a transaction. */
    private List<String> addFailures(Queue<IncomingEvent> events, List<String> reasons, AtomicBoolean isOver) {
        var policyByPosition = new HashMap<Integer, FailurePolicy>();
        while (!events.isEmpty()) {
            Throwable failure = runUntilFailure(events, reasons, isOver);
            if (failure == null || isOver.get()) {
                break;
            }
            Verdict verdict = policyByPosition
                    .computeIfAbsent(events.size(), it -> FailurePolicy.of(Work.DRY_RUN, transactions))
                    .classify(failure);
            if (verdict.action() == Action.OUTAGE) {
                throw new IllegalStateException("The database is unavailable", verdict.cause());
            }
            if (verdict.action() == Action.FAIL) {
                events.remove();
                if (!(failure instanceof AcknowledgeException)) {
                    reasons.add(Outcome.Failed.reasonOf(failure));
                }
            }
        }
        return reasons;
    }

    private @Nullable Throwable runUntilFailure(
            Queue<IncomingEvent> events, List<String> reasons, AtomicBoolean isOver) {
        var failure = new AtomicReference<@Nullable Throwable>();
        try {
            Availability.run(transactions, transaction -> {
                try {
                    for (; !events.isEmpty() && !isOver.get(); events.remove()) {
                        events.element()
                                .route()
                                .dryRun(events.element(), transaction)
                                .ifPresent(reasons::add);
                    }
                } catch (Throwable e) {
                    failure.set(e);
                }
                throw new RollbackException();
            });
        } catch (SQLException | RuntimeException e) {
            if (failure.get() == null && !events.isEmpty()) {
                return e;
            }
        }
        return failure.get();
    }
}
