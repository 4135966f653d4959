package dev.warren.internal.handlers;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.connections.Eviction;
import dev.warren.internal.consume.AcknowledgeException;
import dev.warren.internal.consume.CommitAndFailException;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.FailurePolicy.Stage;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One try at handling a message, or a batch of one handler's messages. One transaction inserts the inbox rows, calls
 * the handler and commits. An attempt belongs to the thread that runs it.
 */
final class Attempt {

    private static final Logger log = LoggerFactory.getLogger(Handlers.class);

    sealed interface Result {}

    /**
     * The inbox rows are committed.
     *
     * @param outcomes by task; empty if the batch ran out of time before it, or the service stops
     * @param released held events whose turn has come
     * @param separate ordered events that were left out of the batch, because each needs a separate transaction
     * @param failure that of a handler that asked to keep its changes
     */
    record Committed(
            List<Optional<Outcome.Done>> outcomes,
            List<Message> published,
            List<Message> released,
            List<Task> separate,
            @Nullable CommitAndFailException failure)
            implements Result {}

    /** @param called whether the attempt got as far as calling the handler */
    record Failed(
            Throwable cause,
            Stage stage,
            boolean called,
            @Nullable InboxClaim claim) implements Result {}

    /** Carries any {@link Throwable} through a transaction manager, so that it rolls back. */
    private static final class RollbackException extends RuntimeException {
        RollbackException(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    private final HandlerEnvironment environment;
    private final Invoker invoker;
    private final List<Task> tasks;
    private final HandlerDefinition handler;
    private final @Nullable TransactionChain chain;
    private final Resequencer resequencer;

    private Stage stage = Stage.NOT_BEGUN;
    private boolean called;
    private @Nullable InboxClaim claim;

    /** How the work in the latest transaction has ended, which a transaction manager need not pass on. */
    private @Nullable Result result;

    /** @param chain null to use the service's transactions */
    Attempt(HandlerEnvironment environment, Invoker invoker, List<Task> tasks, @Nullable TransactionChain chain) {
        this.environment = environment;
        this.invoker = invoker;
        this.tasks = tasks;
        this.chain = chain;
        handler = tasks.getFirst().handler();
        resequencer = new Resequencer(environment.service(), handler.givenName());
    }

    Result run() {
        // In a batch, the interceptors run around each call instead of the transaction.
        Throwable failure =
                handler.execution().batchSize() > 1 ? commit() : invoker.intercepted(tasks.getFirst(), this::commit);
        return result instanceof Committed ? result : new Failed(Objects.requireNonNull(failure), stage, called, claim);
    }

    /** Returns the failure that the interceptors see, or null. */
    private @Nullable Throwable commit() {
        Throwable failure = transact(/* skipsHandler= */ false);
        if (!(failure instanceof AcknowledgeException) || tasks.size() > 1) {
            return failure;
        }
        log.warn(
                "Handler {} acknowledged message {} with {}, and all its changes were rolled back. To keep what it did"
                        + " before, set transactional = false",
                handler.name(),
                tasks.getFirst().event().id(),
                failure.getMessage());
        // Duplicate detection, ordering and recovery still need the inbox entry.
        return transact(/* skipsHandler= */ true);
    }

    private @Nullable Throwable transact(boolean skipsHandler) {
        stage = Stage.CONNECTING;
        result = null;
        try {
            Transactions own = handler.transactions();
            if (own == null && chain != null) {
                chain.transact((transaction, made) -> inTransaction(transaction, made, skipsHandler));
            } else {
                Availability.call(
                        own == null
                                ? environment.transactions()
                                : Schema.of(environment.database()).on(own),
                        transaction -> inTransaction(transaction, null, skipsHandler));
            }
        } catch (Throwable e) {
            Throwable failure = result instanceof Failed failed ? failed.cause() : e;
            result = null;
            return withoutBlame(failure);
        }
        if (called) {
            FailPoint.AFTER_HANDLERS_COMMIT.reached();
            FailPoint.AFTER_COMMIT.reached();
        }
        return result instanceof Committed it && it.failure() != null
                ? it.failure().getCause()
                : null;
    }

    /** An expired lease looks like a handler that idled past the server's timeout, but is no fault of the handler. */
    private Throwable withoutBlame(Throwable failure) {
        return claim != null && claim.lease().hasEnded(failure)
                ? new SQLException(
                        "The database ended the transaction, because this instance did not respond", "08006", failure)
                : failure;
    }

    /** A transaction manager may run this again. */
    private boolean inTransaction(Connection transaction, @Nullable InboxClaim made, boolean skipsHandler)
            throws SQLException {
        stage = Stage.OPEN;
        result = null;
        try {
            result = handleAll(transaction, made, skipsHandler);
            stage = Stage.COMMITTING;
            return true;
        } catch (Throwable e) {
            result = new Failed(e, stage, called, claim);
            Eviction.discardIfReadOnly(transaction, e);
            stage = Eviction.isBroken(transaction) ? Stage.DISCONNECTED : Stage.OPEN;
            throw new RollbackException(e);
        }
    }

    /** Inserts the inbox rows unless the chain has, and calls the handler for each event that is new and in order. */
    private Committed handleAll(Connection transaction, @Nullable InboxClaim made, boolean skipsHandler)
            throws Throwable {
        long deadline = System.nanoTime() + handler.execution().batchTime().toNanos();
        Instant now = environment.machine().now();
        InboxClaim claimed = made == null ? InboxClaim.insert(transaction, tasks, now) : made;
        claim = claimed;
        var outcomes = new ArrayList<Optional<Outcome.Done>>();
        List<Message> published = Collections.synchronizedList(new ArrayList<>());
        var separate = new ArrayList<Task>();
        var unhandled = new ArrayList<UUID>();
        var predecessors = new ArrayList<UUID>();
        CommitAndFailException failure = null;
        Set<UUID> ready = readyInOrder(transaction, claimed);
        // The field also covers an earlier transaction of this attempt.
        boolean hasCalled = false;
        for (Task task : tasks) {
            boolean mayBeEarly = mayWait(task) && !ready.contains(task.event().id());
            if (!claimed.ids().contains(task.inboxId())) {
                outcomes.add(Optional.of(Outcome.Done.DUPLICATE));
            } else if (invoker.isStopping() || (hasCalled && System.nanoTime() - deadline > 0)) {
                outcomes.add(Optional.empty());
                unhandled.add(task.inboxId());
            } else if (mayBeEarly && tasks.size() > 1) {
                // Holding an event takes a lock, which a batch would keep while its other handlers run.
                outcomes.add(Optional.empty());
                unhandled.add(task.inboxId());
                separate.add(task);
            } else if (mayBeEarly && resequencer.hold(transaction, task.event().id(), task.delivery(), now)) {
                outcomes.add(Optional.of(Outcome.Done.HELD));
                unhandled.add(task.inboxId());
            } else if (task.incoming().isSecondCopy()) {
                outcomes.add(Optional.of(Outcome.Done.SECOND_COPY));
                if (Predecessors.areNamed(task.delivery().properties())) {
                    predecessors.add(task.event().id());
                }
            } else if (task.handler().body().erased().includes(transaction, task.incoming())) {
                task.handler().body().erased().audit(transaction, task.incoming(), now);
                outcomes.add(Optional.of(Outcome.Done.ERASED));
                if (Predecessors.areNamed(task.delivery().properties())) {
                    predecessors.add(task.event().id());
                }
            } else {
                // Warren's own statements have succeeded, so an outage is over.
                environment.outages().stopWaiting();
                called = true;
                hasCalled = true;
                var invocation = new Invocation(task, transaction, published);
                if (skipsHandler) {
                    task.handler().body().skip(invocation);
                } else {
                    failure = call(task, invocation);
                    claimed.requireIntact(transaction);
                }
                outcomes.add(Optional.of(Outcome.Done.HANDLED));
                if (Predecessors.areNamed(task.delivery().properties())) {
                    predecessors.add(task.event().id());
                }
            }
        }
        new Inbox().remove(transaction, unhandled);
        List<Message> released = resequencer.releaseToOutbox(
                transaction, predecessors, environment.machine().now());
        if (called) {
            FailPoint.BEFORE_HANDLERS_COMMIT.reached();
            FailPoint.BEFORE_COMMIT.reached();
        }
        return new Committed(outcomes, published, released, separate, failure);
    }

    /** Calls the handler. Returns a failure that asks for a commit, and throws any other. */
    private @Nullable CommitAndFailException call(Task task, Invocation invocation) throws Throwable {
        Throwable failure = handler.execution().batchSize() > 1
                ? invoker.intercepted(task, () -> invoker.call(task, invocation))
                : invoker.call(task, invocation);
        if (failure == null || (failure instanceof CommitAndFailException && tasks.size() == 1)) {
            return (CommitAndFailException) failure;
        }
        throw failure;
    }

    private static boolean mayWait(Task task) {
        return task.handler().ordered() && Predecessors.areNamed(task.delivery().properties());
    }

    /** An event whose predecessor is in this batch is left out, because that is in the inbox before it is handled. */
    private Set<UUID> readyInOrder(Connection transaction, InboxClaim claimed) throws SQLException {
        var ordered = new HashMap<UUID, BasicProperties>();
        for (Task task : tasks) {
            var recipient = task.incoming().route().recipient();
            if (mayWait(task)
                    && claimed.ids().contains(task.inboxId())
                    && Predecessors.ids(task.delivery().properties()).stream()
                            .noneMatch(it -> claimed.ids().contains(recipient.inboxId(it)))) {
                ordered.put(task.event().id(), task.delivery().properties());
            }
        }
        return ordered.isEmpty() ? Set.of() : resequencer.ready(transaction, ordered);
    }
}
