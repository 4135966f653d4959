package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stops the started components in reverse order if {@code up} fails or is interrupted. Starting and undoing exclude
 * each other, so nothing can start during an undo. Thread-safe.
 */
public final class Undo {
    private final Deque<Runnable> lastFirst = new ConcurrentLinkedDeque<>();
    private final Runnable afterwards;
    private final boolean keepsReadyServices;
    private final ReadWriteLock turns = new ReentrantReadWriteLock();
    private volatile boolean over;

    private Undo(Runnable afterwards, boolean keepsReadyServices) {
        this.keepsReadyServices = keepsReadyServices;
        this.afterwards = afterwards;
    }

    /**
     * An undo that also runs when the JVM ends before {@link #keepAll()}, as after Ctrl-C.
     *
     * @param afterwards what remains to be done when everything is stopped
     */
    public static Undo armed(Runnable afterwards) {
        return armed(afterwards, false);
    }

    /** @param keepsReadyServices whether Ctrl-C during the wait for one service leaves the others running */
    public static Undo armed(Runnable afterwards, boolean keepsReadyServices) {
        Undo undo = new Undo(afterwards, keepsReadyServices);
        Runtime.getRuntime().addShutdownHook(new Thread(undo::run, "undo"));
        return undo;
    }

    boolean keepsReadyServices() {
        return keepsReadyServices;
    }

    /** Starts something and remembers how to stop it. A start that throws leaves nothing to be stopped. */
    <T> T starting(Supplier<T> start, Consumer<T> stop) {
        turns.readLock().lock();
        try {
            if (over) {
                throw new LocalException(
                        "INTERRUPTED",
                        "startup was interrupted. The components that this run started are being stopped.");
            }
            T started = start.get();
            lastFirst.push(() -> stop.accept(started));
            return started;
        } finally {
            turns.readLock().unlock();
        }
    }

    /** Runs the action unless the undo has begun. An undo waits for it. */
    void unlessOver(Runnable action) {
        turns.readLock().lock();
        try {
            if (!over) {
                action.run();
            }
        } finally {
            turns.readLock().unlock();
        }
    }

    /** What was started stays. */
    public synchronized void keepAll() {
        over = true;
    }

    /**
     * Stops everything, once.
     *
     * @return false when that was done before, because the user had interrupted the command
     */
    public synchronized boolean run() {
        if (over) {
            return false;
        }
        // Waits for the starts that are under way.
        turns.writeLock().lock();
        over = true;
        turns.writeLock().unlock();
        if (!lastFirst.isEmpty()) {
            System.err.println("Stopping the components that this run started …");
        }
        lastFirst.forEach(Undo::attempt);
        attempt(afterwards);
        return true;
    }

    private static void attempt(Runnable stop) {
        try {
            stop.run();
        } catch (RuntimeException e) {
            System.err.println("Cleanup failed: " + e.getMessage());
        }
    }
}
