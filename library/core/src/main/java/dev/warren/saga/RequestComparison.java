package dev.warren.saga;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.function.Supplier;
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
        try {
            for (Class<?> type = before.getClass(); type != null; type = type.getSuperclass()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        Object value = field.get(before);
                        if (value != null && !Objects.deepEquals(value, field.get(after))) {
                            return true;
                        }
                    }
                }
            }
            return false;
        } catch (IllegalAccessException | InaccessibleObjectException | IllegalArgumentException cannotCompare) {
            return true;
        }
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
