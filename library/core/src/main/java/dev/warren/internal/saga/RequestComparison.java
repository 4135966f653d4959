package dev.warren.internal.saga;

import dev.warren.saga.Each;
import dev.warren.saga.Step;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares the requests that an action creates from two versions of a saga's data. */
record RequestComparison<T>(Execution<T> execution) {

    /** Returns false only if the request stays the same, or could not be created before. */
    boolean mayChange(Step.@Nullable Action<T> action, T before, T after) {
        if (before.equals(after)) {
            return false;
        }
        Object request = create(action, before);
        return request != null && !request.equals(create(action, after));
    }

    /** Returns true only if there is no request, or both versions give the same one, field by field. */
    boolean areSame(Step.@Nullable Action<T> action, T before, T after) {
        Object request = create(action, before);
        return action == null || (request != null && Contents.areSame(request, create(action, after)));
    }

    /** Returns whether the versions give different requests, field by field, or only one of them gives a request. */
    boolean differ(Step.@Nullable Action<T> action, T before, T after) {
        return !Contents.areSame(create(action, before), create(action, after));
    }

    /**
     * Returns true only if the request changes. That is unknown for one that has no {@code equals}, and for the whole
     * data, of which the receiver uses only a part.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean changes(Step.@Nullable Action<T> action, T before, T after) {
        if (!mayChange(action, before, after)) {
            return false;
        }
        Object request = create(action, before);
        return request != null
                && request != before
                && !(request instanceof Each)
                && request.equals(create(action, execution.copy(before)));
    }

    /** Where {@link #changes} cannot tell, only data that has gained values is known to agree with the request. */
    boolean mayContradict(Step.@Nullable Action<T> action, T before, T after) {
        return changes(action, before, after) || (mayChange(action, before, after) && overwrites(before, after));
    }

    private static boolean overwrites(Object before, Object after) {
        List<?> earlier = Contents.fields(before.getClass(), before);
        List<?> later = before.getClass().isInstance(after) ? Contents.fields(before.getClass(), after) : null;
        return earlier == null
                || later == null
                || IntStream.range(0, earlier.size())
                        .anyMatch(i -> earlier.get(i) != null && !Objects.deepEquals(earlier.get(i), later.get(i)));
    }

    private @Nullable Object create(Step.@Nullable Action<T> action, T data) {
        return action == null ? null : orNull(() -> action.request().apply(data));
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
