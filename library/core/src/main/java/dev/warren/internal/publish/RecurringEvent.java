package dev.warren.internal.publish;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A recurring event as the application declares it.
 *
 * @param name null if it is to be generated from the event's type
 * @param event creates the event for a time of the schedule
 */
public record RecurringEvent(@Nullable String name, Schedule schedule, Function<Instant, ?> event) {
    /** Separates type and number in a generated name. Other names must not contain it. */
    static final String GENERATED = "#";

    public RecurringEvent(UnaryOperator<Instant> next, Function<Instant, ?> event) {
        this(null, new Schedule(next), event);
    }

    /** @throws IllegalArgumentException if the name is invalid, or one of the others has it */
    public static RecurringEvent named(
            String name, UnaryOperator<Instant> next, Function<Instant, ?> event, List<RecurringEvent> others) {
        if (name == null || name.isBlank() || name.length() > 100 || name.contains(GENERATED)) {
            throw new IllegalArgumentException(
                    "The name of a recurring event must have 1 to 100 characters and no '#', but was \"%s\"; use a name such as \"daily-billing\""
                            .formatted(name));
        }
        if (others.stream().anyMatch(it -> name.equals(it.name()))) {
            throw new IllegalArgumentException(
                    "Two recurring events are named \"%s\"; give each a different name".formatted(name));
        }
        return new RecurringEvent(name, new Schedule(next), event);
    }
}
