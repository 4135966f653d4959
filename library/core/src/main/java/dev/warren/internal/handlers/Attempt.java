package dev.warren.internal.handlers;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.consume.AcknowledgeException;
import dev.warren.internal.consume.CommitAndFailException;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.Eviction;
import dev.warren.internal.jdbc.FailurePolicy.Stage;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One try at handling a message, or a batch of one handler's messages. It belongs to the thread that runs it. */
final class Attempt {
    private static final Logger log = LoggerFactory.getLogger(Handlers.class);

    /** Carries any {@link Throwable} through a transaction manager, so that it rolls back. */
    private static final class RollbackException extends RuntimeException {
        RollbackException(Throwable cause) {
            super(null, cause, false, false);
        }
    }

    private final HandlerEnvironment environment;
    private final Invoker invoker;
    private final List<Task> tasks;
    private final @Nullable TransactionChain chain;
    private final Resequencer turns;

    /** By task, once the transaction is committed. Empty if the batch ran out of time before it, or the service stops. */
    final List<Optional<Outcome.Done>> results = new ArrayList<>();

    final List<Message> published = Collections.synchronizedList(new ArrayList<>());
    /** Held events whose turn has come. */
    final List<Message> released = new ArrayList<>();

    /** Ordered events that were left out of the batch, because each needs a separate transaction. */
    final List<Task> separate = new ArrayList<>();

    /** Whether the transaction got as far as calling the handler. */
    boolean called;

    /** Whether the interceptors let the transaction begin. */
    private boolean connecting;

    private boolean connected;
    private boolean acknowledged;
    private boolean connectionClosed;
    /** Set while a failure would leave the outcome of the commit unknown. */
    boolean committing;

    @Nullable
    InboxClaim claim;

    private Runnable beforeCall = () -> {};
    private @Nullable Throwable thrown;
    /** The failure of a handler that asked to keep its changes; null unless the commit succeeds. */
    @Nullable
    CommitAndFailException committedFailure;

    /** @param chain null to use the service's transactions */
    Attempt(HandlerEnvironment environment, Invoker invoker, List<Task> tasks, @Nullable TransactionChain chain) {
        this.chain = chain;
        this.environment = environment;
        this.invoker = invoker;
        this.tasks = tasks;
        this.turns = new Resequencer(
                environment.service(), tasks.getFirst().handler().givenName());
    }

    /**
     * Returns the failure, or null. The inbox entries are committed if there is none or a {@link #committedFailure}.
     *
     * @param beforeCall runs when Warren's own statements have succeeded and the handler is called
     */
    @Nullable
    Throwable run(Runnable beforeCall) {
        this.beforeCall = beforeCall;
        return tasks.getFirst().handler().execution().batchSize() > 1
                ? commit()
                : invoker.intercepted(tasks.getFirst(), this::commit);
    }

    Stage stage() {
        if (!connected) {
            return connecting ? Stage.CONNECTING : Stage.NOT_BEGUN;
        }
        if (committing) {
            return Stage.COMMITTING;
        }
        return connectionClosed ? Stage.DISCONNECTED : Stage.OPEN;
    }

    private @Nullable Throwable commit() {
        Throwable failure = transact();
        if (!(failure instanceof AcknowledgeException) || tasks.size() > 1) {
            return failure;
        }
        log.warn(
                "Handler {} acknowledged message {} with {}, and all its changes were rolled back. To keep what it did"
                        + " before, set transactional = false",
                tasks.getFirst().handler().name(),
                tasks.getFirst().event().id(),
                failure.getMessage());
        // Duplicate detection, ordering and recovery still need the inbox entry.
        acknowledged = true;
        thrown = null;
        connected = false;
        return transact();
    }

    private @Nullable Throwable transact() {
        connecting = true;
        try {
            Transactions own = tasks.getFirst().handler().transactions();
            if (own != null) {
                Availability.call(Schema.of(environment.database()).on(own), it -> inTransaction(it, null));
            } else if (chain == null) {
                environment.transact(transaction -> inTransaction(transaction, null));
            } else {
                chain.transact(this::inTransaction);
            }
        } catch (Throwable e) {
            committedFailure = null;
            return withoutBlame(thrown != null ? thrown : e);
        }
        if (called) {
            FailPoint.AFTER_HANDLERS_COMMIT.reached();
            FailPoint.AFTER_COMMIT.reached();
        }
        return committedFailure == null ? null : committedFailure.getCause();
    }

    /** An expired lease looks like a handler that idled past the server's timeout, but is no fault of the handler. */
    private Throwable withoutBlame(Throwable failure) {
        return claim != null && claim.lease().hasEnded(failure)
                ? new SQLException(
                        "The database ended the transaction, because this instance did not respond", "08006", failure)
                : failure;
    }

    private boolean inTransaction(Connection transaction, @Nullable InboxClaim made) throws SQLException {
        // A transaction manager may run the work again.
        results.clear();
        published.clear();
        released.clear();
        separate.clear();
        thrown = null;
        committedFailure = null;
        committing = false;
        connected = true;
        try {
            handleAll(transaction, made);
            committing = true;
            return true;
        } catch (Throwable e) {
            thrown = e;
            Eviction.discardIfReadOnly(transaction, e);
            connectionClosed = Eviction.isBroken(transaction);
            throw new RollbackException(e);
        }
    }

    private void handleAll(Connection transaction, @Nullable InboxClaim made) throws Throwable {
        long deadline = System.nanoTime()
                + tasks.getFirst().handler().execution().batchTime().toNanos();
        Instant now = environment.machine().now();
        InboxClaim claimed = made == null ? InboxClaim.insert(transaction, tasks, now) : made;
        claim = claimed;
        var unhandled = new ArrayList<UUID>();
        var predecessors = new ArrayList<UUID>();
        Set<UUID> ready = readyInOrder(transaction, claimed);
        // The field also covers an earlier transaction of this attempt.
        boolean hasCalled = false;
        for (Task task : tasks) {
            boolean hasOrder = Predecessors.areNamed(task.delivery().properties());
            if (!claimed.ids().contains(task.inboxId())) {
                results.add(Optional.of(Outcome.Done.DUPLICATE));
            } else if (invoker.isStopping() || (hasCalled && System.nanoTime() - deadline > 0)) {
                results.add(Optional.empty());
                unhandled.add(task.inboxId());
            } else if (mayWait(task) && !ready.contains(task.event().id()) && tasks.size() > 1) {
                // Holding an event takes a lock, which a batch would keep while its other handlers run.
                results.add(Optional.empty());
                unhandled.add(task.inboxId());
                separate.add(task);
            } else if (mayWait(task)
                    && !ready.contains(task.event().id())
                    && turns.hold(transaction, task.event().id(), task.delivery(), now)) {
                results.add(Optional.of(Outcome.Done.HELD));
                unhandled.add(task.inboxId());
            } else {
                beforeCall.run();
                called = true;
                hasCalled = true;
                call(task, transaction, claimed);
                results.add(Optional.of(Outcome.Done.HANDLED));
                if (hasOrder) {
                    predecessors.add(task.event().id());
                }
            }
        }
        new Inbox().remove(transaction, unhandled);
        released.addAll(
                release(turns, transaction, predecessors, environment.machine().now()));
        if (called) {
            FailPoint.BEFORE_HANDLERS_COMMIT.reached();
            FailPoint.BEFORE_COMMIT.reached();
        }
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
        return ordered.isEmpty() ? Set.of() : turns.ready(transaction, ordered);
    }

    private void call(Task task, Connection transaction, InboxClaim claimed) throws Throwable {
        var invocation = new Invocation(task, transaction, published);
        if (acknowledged) {
            task.handler().body().skip(invocation);
            return;
        }
        Throwable failure = task.handler().execution().batchSize() > 1
                ? invoker.intercepted(task, () -> invoker.call(task, invocation))
                : invoker.call(task, invocation);
        if (failure instanceof CommitAndFailException kept && tasks.size() == 1) {
            committedFailure = kept;
        } else if (failure != null) {
            throw failure;
        }
        claimed.requireIntact(transaction);
    }

    /** Moves the events that were held for these into the outbox. */
    static List<Message> release(Resequencer turns, Connection transaction, List<UUID> handled, Instant now)
            throws SQLException {
        if (handled.isEmpty()) {
            return List.of();
        }
        var successors = turns.release(transaction, handled);
        new Outbox().insert(transaction, successors, now);
        return successors;
    }
}
