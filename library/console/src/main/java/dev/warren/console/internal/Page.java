package dev.warren.console.internal;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * @param nextCursor the parameter {@code cursor} for the next page, or null on the last page
 * @param warnings about items that may be missing
 */
record Page<T>(List<T> items, @Nullable String nextCursor, List<String> warnings) {

    static final String INDEXING = "Some messages are still being indexed, so this result may be incomplete.";

    Page<T> indexed(boolean isComplete) {
        return isComplete ? this : new Page<>(items, nextCursor, List.of(INDEXING));
    }

    /** @param rows up to one more than the limit, which shows that there is a next page */
    static <T> Page<T> of(List<T> rows, int limit, Function<T, ?> cursorAfter) {
        return rows.size() > limit
                ? new Page<>(rows.subList(0, limit), String.valueOf(cursorAfter.apply(rows.get(limit - 1))), List.of())
                : new Page<>(rows, null, List.of());
    }
}
