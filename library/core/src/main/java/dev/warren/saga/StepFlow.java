package dev.warren.saga;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link Step} departs from the plain sequence of a saga, as the store and the verifier read it.
 *
 * @param onTimeout changes the data when the step has timed out and the saga continues; null if the saga then fails
 * @param wakes returns the end of a sleep from the data and the time at which it begins; null for any other step
 * @param items null unless the step runs for each item of a list
 * @param loop the name of the loop that contains the step, or null
 * @param entry for the head of a loop, what must hold once before its first iteration; or null
 */
public record StepFlow<T>(
        Set<Trait> traits,
        @Nullable UnaryOperator<T> onTimeout,
        @Nullable BiFunction<T, Instant, Instant> wakes,
        List<Reminder<T>> reminders,
        @Nullable Items<T> items,
        @Nullable String loop,
        @Nullable Predicate<? super T> entry) {

    public enum Trait {
        PIVOT,
        AFTER_PIVOT,
        /** The next step runs if this one is refused or times out. */
        HAS_ALTERNATIVE,
        IS_ALTERNATIVE,
        /** The end of the sleep moves when the data is updated. */
        WAKES_BY_DATA,
        /** The head of a loop. Its condition starts each iteration, and its attempts count them. */
        LOOP
    }

    public record Reminder<T>(Duration after, Class<?> type, Function<? super T, ?> event) {}

    /**
     * @param keys returns the keys of the list's items
     * @param view returns what the step's functions receive for the item with a key
     * @param data returns the saga's data from what such a function has returned
     */
    public record Items<T>(
            Function<T, List<String>> keys, BiFunction<T, String, Object> view, Function<Object, T> data) {}

    /** The list cannot be used. Unlike an exception from the application's functions, no reply can change that. */
    public static final class InvalidListException extends IllegalArgumentException {
        InvalidListException(String message) {
            super(message);
        }
    }

    static <T> StepFlow<T> plain() {
        return new StepFlow<>(Set.of(), null, null, List.of(), null, null, null);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether the saga may continue without the step's success. */
    public boolean mayBeGivenUp() {
        return onTimeout != null || is(Trait.HAS_ALTERNATIVE);
    }

    /** Returns whether the step can run more than once in an instance. */
    public boolean recurs() {
        return items != null || loop != null;
    }

    StepFlow<T> with(Trait trait) {
        var more = EnumSet.of(trait);
        more.addAll(traits);
        return new StepFlow<>(more, onTimeout, wakes, reminders, items, loop, entry);
    }

    StepFlow<T> forEach(Items<T> list) {
        return new StepFlow<>(traits, onTimeout, wakes, reminders, list, loop, entry);
    }

    StepFlow<T> in(String name) {
        return new StepFlow<>(traits, onTimeout, wakes, reminders, items, name, entry);
    }

    StepFlow<T> enteredIf(Predicate<? super T> condition) {
        return new StepFlow<>(traits, onTimeout, wakes, reminders, items, loop, condition);
    }
}
