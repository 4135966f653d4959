package dev.warren.edge.paging;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.edge.paging.PageRequest.Cursors;
import io.micronaut.core.annotation.Introspected;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list. Items are ordered newest first unless the operation specifies another order.
 *
 * @param items The items on this page. May be empty.
 * @param nextCursor The value to pass as {@code cursor} to get the next page. Always present, and null on the last
 *     page.
 */
@Introspected
@JsonInclude(JsonInclude.Include.ALWAYS)
public record Page<T>(List<T> items, @Nullable String nextCursor) {

    public Page {
        items = List.copyOf(items);
    }

    /** The same page of something else. */
    public <R> Page<R> map(Function<T, R> change) {
        return new Page<>(items.stream().map(change).toList(), nextCursor);
    }

    /** Everything there is, on one page. */
    public static <T> Page<T> all(List<T> items) {
        return new Page<>(items, null);
    }

    /**
     * Makes a page of what the database answered to {@code limit + 1}: the row too many says that there is a next page.
     *
     * @param rowsOneMoreThanLimit ordered by id, in the order of the list
     * @param id of a row
     */
    public static <T> Page<T> of(List<T> rowsOneMoreThanLimit, PageRequest request, Function<T, UUID> id) {
        if (rowsOneMoreThanLimit.size() <= request.limit()) {
            return all(rowsOneMoreThanLimit);
        }
        return withMore(rowsOneMoreThanLimit.subList(0, request.limit()), id);
    }

    /** Makes a page that is not the last one. It needs at least one item. */
    public static <T> Page<T> withMore(List<T> items, Function<T, UUID> id) {
        return new Page<>(items, Cursors.of(id.apply(items.getLast())));
    }
}
