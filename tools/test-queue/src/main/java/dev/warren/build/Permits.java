package dev.warren.build;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.slf4j.LoggerFactory;

/**
 * Lets more test classes run while the processors are idle, because the running ones then wait for timers. Each byte of
 * the file is one permit of the test kit's {@code FileSemaphore}. Its first size is the number for a busy machine.
 */
final class Permits implements AutoCloseable {
    private static final double BUSY = 0.9;

    /** Long enough for a class that has just started to show in the load. */
    private static final int INTERVAL_SECONDS = 3;

    private final RandomAccessFile file;
    private final long least;
    private final long most;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("permits").daemon().factory());

    Permits(String path) throws IOException {
        file = new RandomAccessFile(path, "rw");
        least = file.length();
        // Waiting classes can all become busy at once, and must then still meet their timeouts.
        most = least * 5 / 3;
    }

    Permits following(DoubleSupplier load) {
        timer.scheduleWithFixedDelay(
                () -> adjust(load.getAsDouble()), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        return this;
    }

    void adjust(double load) {
        try {
            boolean isIdle = load >= 0 && load < BUSY;
            file.setLength(isIdle ? Math.min(file.length() + 1, most) : least);
        } catch (IOException e) {
            LoggerFactory.getLogger(Permits.class).warn("Could not change the number of permits", e);
        }
    }

    /** Restores the first number. */
    @Override
    public void close() throws IOException {
        timer.close();
        try (file) {
            file.setLength(least);
        }
    }
}
