package dev.warren.saga;

import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares the requests that an action creates from two versions of a saga's data. */
record Requests<T>(Execution<T> execution) {

    /** Returns false only if the request stays the same, or could not be created before. */
    boolean mayChange(Step.@Nullable Action<T> action, T before, T after) {
        if (before.equals(after)) {
            return false;
        }
        Object request = create(action, before);
        return request != null && !Contents.areSame(request, create(action, after));
    }

    /** Returns true only if the request changes, and its own {@code equals} shows that. */
    boolean changes(Step.@Nullable Action<T> action, T before, T after) {
        return mayChange(action, before, after) && isComparable(action, before, Object::equals);
    }

    /** If the request cannot be compared, only data that has gained values is known to agree with it. */
    boolean mayContradict(Step.@Nullable Action<T> action, T before, T after) {
        if (action == null || (create(action, before) != null && !mayChange(action, before, after))) {
            return false;
        }
        return isComparable(action, before, Contents::areSame) || !Contents.onlyFillsNulls(before, after);
    }

    /**
     * Returns whether another request proves a change. It does not if the same data gives another request too, or if
     * the request is the whole data, of which the receiver uses only a part.
     */
    @SuppressWarnings("ReferenceEquality")
    private boolean isComparable(
            Step.@Nullable Action<T> action, T data, BiPredicate<Object, @Nullable Object> areSame) {
        Object request = create(action, data);
        return request != null
                && request != data
                && !(request instanceof Each)
                && areSame.test(request, create(action, execution.copy(data)));
    }

    private @Nullable Object create(Step.@Nullable Action<T> action, T data) {
        return orNull(() -> switch (action) {
            case null -> null;
            case Step.Publish<T> it -> it.event().apply(data);
            case Step.Call<T> it -> it.request().apply(data);
        });
    }

    /** Runs a function of the definition for a comparison, on data that it may not have been written for. */
    static <V> @Nullable V orNull(Supplier<? extends @Nullable V> function) {
        try {
            return function.get();
        } catch (RuntimeException hasNoResultForThisData) {
            return null;
        }
    }
}
