package dev.warren.internal.runtime;

import dev.warren.internal.connections.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Keeps the JVM running, like the threads of a broker connection but also during an outage. Thread-safe. */
public final class KeepAlive {

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicReference<@Nullable Throwable> latestFailure = new AtomicReference<>();

    /** @param threads decides whether the thread is a daemon */
    public void start(ThreadFactory threads) {
        Thread thread = threads.newThread(released::join);
        thread.setName("warren-keep-alive");
        thread.start();
    }

    public void release() {
        released.complete(null);
    }

    /**
     * Lets the JVM end if this failure ends {@code main}, which has then not finished starting the application. Call it
     * on the thread that is about to throw. That thread's own handler still gets the exception.
     */
    public void releaseIfMainDiesOf(Throwable failure) {
        Thread caller = Thread.currentThread();
        if (!caller.getName().equals("main") || latestFailure.getAndSet(failure) != null) {
            return;
        }
        Thread.UncaughtExceptionHandler own = caller.getUncaughtExceptionHandler();
        caller.setUncaughtExceptionHandler((thread, uncaught) -> {
            if (Failures.causes(uncaught).contains(latestFailure.get())) {
                release();
            }
            own.uncaughtException(thread, uncaught);
        });
    }
}
