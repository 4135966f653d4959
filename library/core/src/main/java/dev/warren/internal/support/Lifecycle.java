package dev.warren.internal.support;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts the parts of a service and stops them in reverse order. Some parts start in the background or on first use, so
 * each names its {@link Phase}, which takes precedence over the time of its start. Thread-safe.
 */
public final class Lifecycle {

    /** A part may use those of earlier phases until it has stopped. */
    public enum Phase {
        METERS,
        CONNECTIONS,
        /** The outbox, the decider and the consumers. */
        RUNTIME,
        /** What starts the parts of {@link #RUNTIME} once the tables exist. */
        STARTUP,
        /** Dead letters, retry queues and retention. */
        MAINTENANCE,
        REQUESTS,
        /** After {@link #REQUESTS}, because an answer may need a request of its own. */
        ANSWERS,
        /** What reports on the instance. It stops early, so that callers turn to other instances. */
        MONITORING,
        /** What publishes or queries on behalf of the application. */
        APPLICATION,
        HANDLERS
    }

    public interface Start<X extends Exception> {
        void run() throws X;
    }

    /** It may be called more than once, and before or during the part's start. */
    public interface Stop {
        void run() throws InterruptedException;
    }

    private record Part(Phase phase, Stop stop) {}

    private final List<Part> parts = new ArrayList<>();
    private volatile boolean isStopping;

    /** Adds a part that needs no start. If the stop has begun, the part is stopped at once. */
    public void add(Phase phase, Stop stop) {
        start(phase, () -> {}, stop);
    }

    /** Starts a part on the caller's thread, unless the stop has begun. */
    public <X extends Exception> void start(Phase phase, Start<X> start, Stop stop) throws X {
        // Added first, because a start may block until its part is stopped.
        if (add(new Part(phase, stop))) {
            start.run();
        }
        if (isStopping) {
            try {
                stop.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Blocks until all parts have stopped. If one throws, the next call continues with that part. */
    public void stop() throws InterruptedException {
        isStopping = true;
        // Holds no lock meanwhile, because a handler that is awaited may call this method too.
        for (Part part = last(); part != null; part = last()) {
            part.stop().run();
            remove(part);
        }
    }

    public boolean isStopping() {
        return isStopping;
    }

    private synchronized boolean add(Part part) {
        if (isStopping) {
            return false;
        }
        parts.add(part);
        parts.sort(Comparator.comparing(Part::phase));
        return true;
    }

    private synchronized @Nullable Part last() {
        return parts.isEmpty() ? null : parts.getLast();
    }

    private synchronized void remove(Part part) {
        parts.remove(part);
    }
}
