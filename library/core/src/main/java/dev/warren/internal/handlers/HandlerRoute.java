package dev.warren.internal.handlers;

import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Route;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/** Passes events to the threads of one handler. */
record HandlerRoute(HandlerEnvironment environment, HandlerDefinition handler, Workers workers, Invoker invoker)
        implements Route {

    @Override
    public Recipient recipient() {
        return handler.recipient(environment.service());
    }

    @Override
    public String queue() {
        return handler.queue(environment.service());
    }

    @Override
    public void execute(IncomingEvent event) {
        workers.submit(event, handler);
    }

    @Override
    public boolean isTransactional() {
        return handler.execution().transactional();
    }

    @Override
    public Executor dryRunThreads() {
        return workers;
    }

    @Override
    public Optional<String> dryRun(IncomingEvent event, Connection transaction) throws Throwable {
        Task task = workers.newTask(event, handler);
        InboxClaim claim = InboxClaim.insert(
                transaction, List.of(task), environment.machine().now());
        if (!claim.ids().isEmpty() && isTransactional() && !invoker.isStopping()) {
            var invocation = new Invocation(task, transaction, new CopyOnWriteArrayList<>());
            Throwable failure = invoker.intercepted(task, () -> invoker.call(task, invocation));
            if (failure != null) {
                throw failure;
            }
            claim.requireIntact(transaction);
        }
        return Optional.empty();
    }
}
