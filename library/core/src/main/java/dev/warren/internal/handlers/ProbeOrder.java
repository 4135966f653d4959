package dev.warren.internal.handlers;

import java.time.Instant;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ranks the waiting tasks as probes of an open circuit breaker, the most promising last. Bad messages tend to be
 * published together, so the best probe is the one that was published farthest from any that has failed. Every second
 * probe is the oldest instead, because bad messages that keep arriving would always be the farthest. Thread-safe.
 */
final class ProbeOrder implements Comparator<Task> {

    private static final int MOST_REMEMBERED = 10_000;

    /** When the failed messages were published, in epoch seconds and their fraction. */
    private final NavigableSet<Double> failed = new TreeSet<>();

    private final Comparator<Task> order;
    private volatile boolean takesOldest = true;

    ProbeOrder(Predicate<Task> hasFailed) {
        order = Comparator.comparing((Task task) -> !hasFailed.test(task))
                .thenComparingDouble(this::promise)
                .thenComparingLong(task -> takesOldest ? -task.number() : task.number());
    }

    /** Begins to rank the tasks for the next probe, and returns whether that is the oldest one. */
    synchronized boolean nextProbe() {
        takesOldest = !takesOldest;
        return takesOldest;
    }

    synchronized void failed(Task task) {
        failed.add(published(task));
        if (failed.size() > MOST_REMEMBERED) {
            failed.removeFirst();
        }
    }

    @Override
    public int compare(Task one, Task other) {
        return order.compare(one, other);
    }

    private synchronized double promise(Task task) {
        return takesOldest ? -published(task) : distance(task);
    }

    private double distance(Task task) {
        double time = published(task);
        return Stream.concat(Stream.ofNullable(failed.floor(time)), Stream.ofNullable(failed.ceiling(time)))
                .mapToDouble(it -> Math.abs(it - time))
                .min()
                .orElse(0);
    }

    /** A publisher may state any time, also one that overflows a number of milliseconds. */
    private static double published(Task task) {
        Instant time = Objects.requireNonNullElse(task.event().at(), Instant.EPOCH);
        return (double) time.getEpochSecond() + time.getNano() / 1e9;
    }
}
