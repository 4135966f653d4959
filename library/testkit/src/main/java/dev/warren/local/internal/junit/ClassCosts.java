package dev.warren.local.internal.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the wall and CPU milliseconds of each test class, for {@code tools/test-report}. The CPU time is that of this
 * JVM and its child processes, and the classes that run at the same time share it equally.
 *
 * <p>JUnit loads this listener as a service, after {@link ConcurrencyLimit}, so the wait for a permit does not count.
 * It does nothing unless the system property {@code warren.test.costs} names a file, as in Warren's own build.
 */
public final class ClassCosts implements TestExecutionListener {
    private final @Nullable String file;
    private final LongSupplier cpuMillis;
    private final Map<String, Start> running = new HashMap<>();
    private long lastCpuMillis;

    /** The CPU time of a class that would have run from the start. */
    private long share;

    private record Start(long nanos, long share) {}

    public ClassCosts() {
        this(System.getProperty("warren.test.costs"), ProcessTree::cpuMillis);
    }

    ClassCosts(@Nullable String file, LongSupplier cpuMillis) {
        this.file = file;
        this.cpuMillis = cpuMillis;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        measuredClass(test).ifPresent(this::started);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        measuredClass(test).ifPresent(this::finished);
    }

    private Optional<String> measuredClass(TestIdentifier test) {
        return file != null
                        && ConcurrencyLimit.isTopLevelClass(test)
                        && test.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(source.getClassName())
                : Optional.empty();
    }

    synchronized void started(String name) {
        shareCpuTime();
        running.put(name, new Start(System.nanoTime(), share));
    }

    synchronized void finished(String name) {
        shareCpuTime();
        Start start = running.remove(name);
        if (start == null || file == null) {
            return;
        }
        long wall = (System.nanoTime() - start.nanos()) / 1_000_000;
        String line = wall + "\t" + (share - start.share()) + "\t" + System.getProperty("user.dir") + "\t" + name;
        try {
            Files.writeString(Path.of(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not record the cost of " + name, e);
        }
    }

    private void shareCpuTime() {
        long now = cpuMillis.getAsLong();
        if (!running.isEmpty()) {
            // The total falls when a process leaves the tree.
            share += Math.max(0, now - lastCpuMillis) / running.size();
        }
        lastCpuMillis = now;
    }
}
