package dev.warren.internal.handlers;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.StackTraces;
import dev.warren.internal.events.Traces;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.MessageMetadata;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the application's code. Whatever that throws is returned as a value, and its interrupts end here. Thread-safe. */
final class Invoker {

    private static final Logger log = LoggerFactory.getLogger(Invoker.class);

    private final List<ConsumeInterceptor> interceptors;
    private final HandlerMonitor monitor;
    private final CountDownLatch stopping;
    private final Map<Thread, Invocation> running = new ConcurrentHashMap<>();
    private volatile boolean aborted;

    Invoker(List<ConsumeInterceptor> interceptors, HandlerMonitor monitor, CountDownLatch stopping) {
        this.interceptors = List.copyOf(interceptors);
        this.monitor = monitor;
        this.stopping = stopping;
    }

    boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /** Whether the shutdown has given up waiting, so that a failure is not the handler's. */
    boolean isAborted() {
        return aborted;
    }

    @Nullable
    Invocation current() {
        return running.get(Thread.currentThread());
    }

    /** Calls the handler; returns what it threw, or null. */
    @Nullable
    Throwable call(Task task, Invocation invocation) {
        if (task.guarded() != null) {
            task.guarded().permit.start();
        }
        running.put(Thread.currentThread(), invocation);
        Thread.interrupted();
        BorrowedConnection.refuseCommits(invocation.transaction(), true);
        try (var watched = monitor.watch(task);
                var traced = Traces.span(invocation.trace()).makeCurrent()) {
            if (task.handler().sources().isEmpty()) {
                task.handler().body().call(invocation);
            } else {
                CurrentMessage.during(task.delivery(), task.handler().body(), invocation);
            }
            return aborted ? new IllegalStateException("The service stopped before the handler returned") : null;
        } catch (Throwable e) {
            return describable(e);
        } finally {
            BorrowedConnection.refuseCommits(invocation.transaction(), false);
            Thread.interrupted();
            running.remove(Thread.currentThread());
        }
    }

    /** An exception's own methods are application code too. */
    private static Throwable describable(Throwable thrown) {
        try {
            Failures.causes(thrown).forEach(cause -> Objects.requireNonNull(cause.toString()));
            return thrown;
        } catch (RuntimeException | StackOverflowError e) {
            var substitute = new IllegalStateException("A %s was thrown, but its exception message cannot be read"
                    .formatted(thrown.getClass().getName()));
            substitute.setStackTrace(thrown.getStackTrace());
            return substitute;
        }
    }

    /**
     * Runs the interceptors around a step that returns its failure or null. Once the step has run, its result stands,
     * because it may have committed.
     */
    @Nullable
    Throwable intercepted(Task task, Supplier<@Nullable Throwable> step) {
        if (interceptors.isEmpty()) {
            try (var watched = monitor.watchAround(task)) {
                return step.get();
            }
        }
        var chain = new Chain(task.incoming().metadata(), step);
        try (var watched = monitor.watchAround(task)) {
            chain.proceed(0);
        } catch (Throwable e) {
            if (!chain.ran) {
                return describable(e);
            }
            if (chain.failure == null) {
                log.warn(
                        "An interceptor failed after handler {} had succeeded. The failure is ignored and causes no"
                                + " retry. Fix the interceptor: {}",
                        task.handler().name(),
                        StackTraces.of(e));
            }
        } finally {
            Thread.interrupted();
        }
        return chain.ran
                ? chain.failure
                : new IllegalStateException("A ConsumeInterceptor returned without calling next.proceed()");
    }

    private final class Chain {

        private final MessageMetadata message;
        private final Supplier<@Nullable Throwable> step;
        private final Thread thread = Thread.currentThread();
        private boolean ran;
        private @Nullable Throwable failure;

        Chain(MessageMetadata message, Supplier<@Nullable Throwable> step) {
            this.message = message;
            this.step = step;
        }

        void proceed(int position) throws Exception {
            if (position < interceptors.size()) {
                interceptors.get(position).intercept(message, () -> proceed(position + 1));
                return;
            }
            if (ran || !thread.equals(Thread.currentThread())) {
                throw new IllegalStateException(
                        "A ConsumeInterceptor must call next.proceed() once, on the thread that called it");
            }
            ran = true;
            failure = step.get();
            if (failure != null) {
                throw failure instanceof Exception exception ? exception : new ExecutionException(failure);
            }
        }
    }

    /** Ends the transactions of the handlers that still run, so that other instances can take their messages. */
    void abortRunning() {
        aborted = true;
        running.forEach((thread, invocation) -> {
            log.warn(
                    "A handler of {} is still running at shutdown. It is interrupted and its message is requeued. If"
                            + " this repeats, check what the handler waits for. {}",
                    invocation.message().type(),
                    StackTraces.of(thread));
            Connection transaction = invocation.transaction();
            try {
                if (transaction != null) {
                    transaction.abort(Runnable::run);
                }
            } catch (SQLException e) {
                log.debug("The handler's connection is closed already", e);
            }
            thread.interrupt();
        });
    }
}
