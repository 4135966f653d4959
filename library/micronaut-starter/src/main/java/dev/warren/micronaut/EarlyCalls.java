package dev.warren.micronaut;

import io.micronaut.context.BeanContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets the application publish before Warren has received the startup event. Thread-safe. */
@Singleton
final class EarlyCalls {
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private final BeanContext beans;
    private final CountDownLatch ended = new CountDownLatch(1);

    EarlyCalls(BeanContext beans) {
        this.beans = beans;
    }

    void startEnded() {
        ended.countDown();
    }

    /**
     * Waits for the start, or runs it for a startup listener that precedes Warren's. Returns without a start after a
     * minute, or if the caller's thread is still initializing the beans. The backend then refuses the call.
     */
    void awaitStart() {
        if (ended.getCount() == 0) {
            return;
        }
        // The thread that starts the context holds its lock, and creates all startup listeners before it calls one.
        if (Thread.holdsLock(beans)) {
            beans.getActiveBeanRegistrations(WarrenStartup.class)
                    .forEach(it -> it.getBean().startOnce());
            return;
        }
        try {
            var unused = ended.await(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
