package dev.warren.internal.handlers;

import dev.warren.internal.consume.ErasedDeliveries;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.Outages;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.events.Machine;
import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.jdbc.FailurePolicy.Action;
import dev.warren.internal.jdbc.FailurePolicy.Verdict;
import dev.warren.internal.jdbc.FailurePolicy.Work;
import dev.warren.internal.support.FailPoint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Calls a handler between two short transactions: one that checks the inbox, and one that records the message there. */
record NonTransactionalExecution(HandlerEnvironment environment, Invoker invoker, Executions executions) {

    void run(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        Outages outages = environment.outages();
        Machine machine = environment.machine();
        var resequencer = new Resequencer(environment.service(), task.handler().givenName());
        UUID id = task.event().id();
        boolean hasOrder = Predecessors.areNamed(task.delivery().properties());
        ErasedDeliveries erased = task.handler().body().erased();
        Outcome.Done result = connections.transact(outages, task, transaction -> {
            if (new Inbox().containsAll(transaction, List.of(task.inboxId()))) {
                return Outcome.Done.DUPLICATE;
            }
            boolean held = hasOrder
                    && task.handler().ordered()
                    && resequencer.hold(transaction, id, task.delivery(), machine.now());
            if (held) {
                return Outcome.Done.HELD;
            }
            if (task.incoming().isSecondCopy()) {
                return Outcome.Done.SECOND_COPY;
            }
            return erased.includes(transaction, task.incoming()) ? Outcome.Done.ERASED : Outcome.Done.HANDLED;
        });
        if (result == Outcome.Done.DUPLICATE || result == Outcome.Done.HELD) {
            executions.finish(task, result);
        } else if (result != Outcome.Done.HANDLED || call(task, connections)) {
            FailPoint.BEFORE_HANDLERS_COMMIT.reached();
            var released = connections.transact(outages, task, transaction -> {
                Instant now = machine.now();
                Set<UUID> inserted = new Inbox().insert(transaction, List.of(task.inboxId()), now);
                if (result == Outcome.Done.ERASED && !inserted.isEmpty()) {
                    erased.audit(transaction, task.incoming(), now);
                }
                return resequencer.releaseToOutbox(transaction, hasOrder ? List.of(id) : List.of(), now);
            });
            FailPoint.AFTER_HANDLERS_COMMIT.reached();
            var committed = new Attempt.Committed(List.of(Optional.of(result)), List.of(), released, List.of(), null);
            executions.sendAndSettle(committed, List.of(task));
        }
    }

    /** Calls a non-transactional handler; returns false if it failed. */
    private boolean call(Task task, ConnectionBudget.Share connections) throws AbandonedException {
        Outages outages = environment.outages();
        var policy = new FailurePolicy(Work.NON_TRANSACTIONAL_HANDLER, outages::testWrite);
        while (!invoker.isStopping()) {
            Throwable failure =
                    invoker.intercepted(task, () -> invoker.call(task, new Invocation(task, null, List.of())));
            if (failure == null) {
                return true;
            }
            if (invoker.isAborted()) {
                break;
            }
            connections.acquire();
            try {
                Verdict verdict = policy.classify(failure);
                if (verdict.action() == Action.FAIL) {
                    executions.fail(task, failure, false);
                    return false;
                }
                if (verdict.action() == Action.OUTAGE) {
                    outages.await(task.delivery(), verdict, Outages.newBackoff());
                }
            } finally {
                outages.stopWaiting();
                connections.release();
            }
        }
        throw new AbandonedException();
    }
}
