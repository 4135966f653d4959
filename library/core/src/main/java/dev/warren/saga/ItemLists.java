package dev.warren.saga;

import dev.warren.saga.StepFlow.InvalidListException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Reads the list of a {@link SagaDefinition#forEach} step from the saga's data. */
final class ItemLists {

    /** Each reply rewrites the states of all items, so the cost grows with the square of their number. */
    private static final int MOST_ITEMS = 200;

    private static final int LONGEST_KEY = 100;

    private ItemLists() {}

    @SuppressWarnings("unchecked") // the step's functions return what they receive
    static <T, E> StepFlow.Items<T> of(
            String step, Function<? super T, ? extends Collection<? extends E>> list, Function<? super E, ?> key) {
        return new StepFlow.Items<>(
                data -> keys(step, list.apply(data), key),
                (data, wanted) -> new Each<T, E>(
                        data,
                        list.apply(data).stream()
                                .filter(it -> wanted.equals(String.valueOf(key.apply(it))))
                                .findFirst()
                                .orElseThrow(() -> new IllegalStateException(
                                        "The list of step %s no longer has the item %s. Keep it until the saga ends"
                                                .formatted(step, wanted)))),
                each -> ((Each<T, E>) each).data());
    }

    private static <E> List<String> keys(String step, Collection<? extends E> items, Function<? super E, ?> key) {
        if (items.size() > MOST_ITEMS) {
            throw new InvalidListException(
                    "The list of step %s has %s items, but the limit is %s. Split it among several instances"
                            .formatted(step, items.size(), MOST_ITEMS));
        }
        var keys = new LinkedHashSet<String>();
        for (E item : items) {
            String text = Objects.requireNonNull(key.apply(item), "The key of an item is null")
                    .toString();
            if (text.length() > LONGEST_KEY || text.indexOf('\0') >= 0) {
                throw new InvalidListException(
                        "The key of an item of step %s must have at most %s characters and no NUL character, but had %s"
                                .formatted(step, LONGEST_KEY, text.length()));
            }
            if (!keys.add(text)) {
                throw new InvalidListException(
                        "The list of step %s has two items with the key %s. Merge them, or use a unique key"
                                .formatted(step, text));
            }
        }
        return List.copyOf(keys);
    }
}
