package dev.warren.internal.decider;

import dev.warren.internal.events.Traces;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.publish.Interval;
import dev.warren.messaging.States;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When passed deadlines are looked for, and which of them are passed over for a while because they could not be decided: one
 * that fails is found again and again, and must not stand in the way of the others. Only on the writing thread.
 */
final class Deadlines<I, S> {

    private static final Duration PASSED_OVER = Duration.ofMinutes(1);

    private final States<?, S, I> states;
    private final Tracing tracing;
    private final Interval interval;
    private final Map<I, Instant> passedOver = new HashMap<>();

    /** By handler. Later deadlines wait, because earlier messages may be unfinished. */
    private final Map<String, Instant> handledUntil = new HashMap<>();

    private @Nullable DeadlineBarrier barrier;
    private boolean hasBarrierMoved;
    private boolean isIntervalOver;
    private boolean areDeliveriesHeldBack;
    private boolean onlyCalls;

    Deadlines(States<?, S, I> states, Duration interval, Tracing tracing) {
        this.states = states;
        this.tracing = tracing;
        this.interval = new Interval(interval);
    }

    /** Ends the barrier's rounds, because another instance may have decided their deadlines. */
    void noneIsNear() {
        if (barrier != null) {
            barrier.request(Set.of());
        }
    }

    boolean areDue(Instant now) {
        isIntervalOver = interval.isDue(now);
        boolean areDue = isIntervalOver || hasBarrierMoved;
        hasBarrierMoved = false;
        return areDue;
    }

    /** To be called before the writing thread starts. */
    void waitBehind(DeadlineBarrier messages) {
        barrier = messages;
    }

    boolean haveBarrier() {
        return barrier != null;
    }

    void handledUntil(String handler, Instant time) {
        handledUntil.put(handler, time);
        hasBarrierMoved = true;
    }

    /** A decider with its own table keeps its deadlines while events wait for its effects, because they retry those. */
    void deliveriesHeldBack(boolean areHeldBack) {
        areDeliveriesHeldBack = areHeldBack;
    }

    /** Returns whether {@link #find} now leaves out everything that needs the broker. */
    boolean limitToCalls(boolean isBrokerDown) {
        onlyCalls = isBrokerDown && states instanceof RoutedDeadlines;
        return onlyCalls;
    }

    List<BatchInput<I, S>> find(Connection connection, Instant now, int limit) throws SQLException {
        // A time beyond that is from before the clock was set back.
        Instant latest = now.plus(PASSED_OVER.multipliedBy(2));
        passedOver.values().removeIf(until -> !until.isAfter(now) || until.isAfter(latest));
        var found = due(connection, now, limit + passedOver.size()).stream()
                .filter(input -> !passedOver.containsKey(input))
                .limit(limit)
                .toList();
        Map<I, String> setBy = found.isEmpty() ? Map.of() : states.steps(connection, found);
        return found.stream()
                .<BatchInput<I, S>>map(
                        input -> new BatchInput.Due<>(input, tracing.deciding(input, Traces.parse(setBy.get(input)))))
                .toList();
    }

    @SuppressWarnings("unchecked") // the inputs of the same states
    private List<I> due(Connection connection, Instant now, int limit) throws SQLException {
        if (onlyCalls) {
            return ((RoutedDeadlines<I>) states).dueWithoutBroker(connection, now, limit);
        }
        if (barrier == null || (areDeliveriesHeldBack && !(states instanceof RoutedDeadlines))) {
            return states.due(connection, now, limit);
        }
        RoutedDeadlines.Found<I> found = states instanceof RoutedDeadlines<?> routed
                ? ((RoutedDeadlines<I>) routed).due(connection, now, limit, it -> latest(it, now))
                : dueInOwnTable(connection, now, limit);
        // Otherwise the end of each round would start the next one.
        if (isIntervalOver) {
            barrier.request(found.overdue());
        }
        return found.inputs();
    }

    private RoutedDeadlines.Found<I> dueInOwnTable(Connection connection, Instant now, int limit) throws SQLException {
        return states.due(connection, now, 1).isEmpty()
                ? new RoutedDeadlines.Found<>(List.of(), Set.of())
                : new RoutedDeadlines.Found<>(
                        states.due(connection, latest(DeadlineBarrier.DECIDER, now), limit),
                        Set.of(DeadlineBarrier.DECIDER));
    }

    private Instant latest(String handler, Instant now) {
        // A later time is from before the clock was set back.
        handledUntil.computeIfPresent(handler, (it, time) -> time.isAfter(now) ? null : time);
        return handledUntil.getOrDefault(handler, Instant.EPOCH);
    }

    void passOver(I input, Instant now) {
        passedOver.put(input, now.plus(PASSED_OVER));
    }
}
