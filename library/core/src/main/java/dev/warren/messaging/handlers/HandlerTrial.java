package dev.warren.messaging.handlers;

import dev.warren.messaging.database.Availability;
import dev.warren.messaging.database.Failures;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.retry.FailedMessages.Failure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs handlers on dead letters in transactions that are rolled back, each handler on its usual threads. */
record HandlerTrial(
        Environment environment, Router router, Invoker invoker, Function<HandlerDefinition, Workers> workers)
        implements Forecast.Trial {

    /** The one way to a rollback that every transaction manager knows. */
    private static final class RollbackException extends RuntimeException {}

    @Override
    public boolean skips(DeadLetter letter) {
        return router.handler(letter)
                .filter(it -> !it.execution().transactional())
                .isPresent();
    }

    @Override
    public Future<List<String>> of(List<DeadLetter> letters) {
        var reasons = new ArrayList<String>();
        var groups = new LinkedHashMap<Workers, Queue<Task>>();
        for (DeadLetter letter : letters) {
            try {
                router.task(letter)
                        .ifPresentOrElse(
                                task -> groups.computeIfAbsent(workers.apply(task.handler()), it -> new ArrayDeque<>())
                                        .add(task),
                                () -> reasons.add(
                                        "%s has no handler for %s".formatted(letter.handler(), letter.type())));
            } catch (RuntimeException e) {
                reasons.add(String.valueOf(Failure.of(e).reason()));
            }
        }
        var all = CompletableFuture.<List<String>>completedFuture(reasons);
        for (var group : groups.entrySet()) {
            // One group after the other: their open transactions could wait for each other.
            all = all.thenApplyAsync(
                    before -> Stream.concat(before.stream(), failures(group.getKey(), group.getValue()).stream())
                            .toList(),
                    group.getKey().backlog::add);
        }
        return all;
    }

    /** A letter sees what those before it have stored, back to the last that failed. */
    private List<String> failures(Workers group, Queue<Task> tasks) {
        var reasons = new ArrayList<String>();
        group.connections.acquire();
        try {
            while (!tasks.isEmpty()) {
                Throwable failure = tryUntilFailure(tasks);
                if (failure != null) {
                    if (Failures.of(failure) == Failures.OUTAGE) {
                        Availability.require(environment.transactions());
                    }
                    tasks.remove();
                    reasons.add(Failure.reasonOf(failure));
                }
            }
            return reasons;
        } catch (SQLException e) {
            throw new IllegalStateException("The database is unavailable", e);
        } finally {
            group.connections.release();
        }
    }

    private @Nullable Throwable tryUntilFailure(Queue<Task> tasks) {
        var failure = new AtomicReference<@Nullable Throwable>();
        try {
            environment.transact(transaction -> {
                for (; !tasks.isEmpty(); tasks.remove()) {
                    failure.set(call(tasks.element(), transaction));
                    if (failure.get() != null) {
                        break;
                    }
                }
                throw new RollbackException();
            });
        } catch (SQLException | RuntimeException e) {
            if (failure.get() == null && !tasks.isEmpty()) {
                return e;
            }
        }
        return failure.get();
    }

    private @Nullable Throwable call(Task task, Connection transaction) throws SQLException {
        Claim claim =
                Claim.insert(transaction, List.of(task), environment.machine().now());
        if (claim.ids().isEmpty() || invoker.isStopping()) {
            return null;
        }
        var invocation = new Invocation(task, transaction, new CopyOnWriteArrayList<>());
        Throwable failure = invoker.intercepted(task, () -> invoker.call(task, invocation));
        if (failure == null) {
            claim.requireIntact(transaction);
        }
        return failure;
    }
}
