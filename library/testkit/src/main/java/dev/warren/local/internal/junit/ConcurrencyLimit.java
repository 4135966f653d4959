package dev.warren.local.internal.junit;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Limits how many test classes run at once in all JVMs of a build. JUnit loads this listener as a service. It does
 * nothing unless the system property {@code warren.test.permits} names the file of a {@link FileSemaphore}, as in
 * Warren's own build. It is in the test kit so that it also limits the examples, which have no other test dependency.
 */
public final class ConcurrencyLimit implements TestExecutionListener {
    private static final @Nullable FileSemaphore PERMITS = open(System.getProperty("warren.test.permits"));

    /** A thread that waits for the methods of its class may start another class. It must not wait for a second permit. */
    private static final ThreadLocal<AtomicInteger> CLASSES = ThreadLocal.withInitial(AtomicInteger::new);

    private static @Nullable FileSemaphore open(@Nullable String file) {
        return file == null ? null : new FileSemaphore(Path.of(file));
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (PERMITS != null && isTopLevelClass(test) && CLASSES.get().getAndIncrement() == 0) {
            PERMITS.acquire();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (PERMITS != null && isTopLevelClass(test) && CLASSES.get().decrementAndGet() == 0) {
            PERMITS.release();
        }
    }

    /** The first segment is the engine. */
    static boolean isTopLevelClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == 2;
    }
}
