package dev.warren.console.internal;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * What a bulk action will affect. An action that receives the token applies to exactly these items, or is refused.
 *
 * @param token the number of items and a hash of them
 */
record Selection(int count, String token) {

    static final String PARAMETER = "selection";

    /** @param items in an order in which new ones come last */
    static Selection of(List<?> items) {
        var hash = new UUID(0, 0);
        for (Object item : items) {
            hash = UUID.nameUUIDFromBytes((hash + " " + item).getBytes(StandardCharsets.UTF_8));
        }
        return new Selection(items.size(), items.size() + "." + hash);
    }

    /** Returns the items that the caller has confirmed, or all if the call has no token. */
    static <T> List<T> confirmed(Parameters given, List<T> items) {
        var count = given.parsed(
                PARAMETER,
                "the token of a selection",
                it -> Integer.parseUnsignedInt(it.substring(0, it.indexOf('.'))));
        if (count.isEmpty()) {
            return items;
        }
        List<T> first = items.subList(0, Math.clamp(count.get(), 0, items.size()));
        if (!of(first).token().equals(given.text(PARAMETER))) {
            throw new Problem(
                    409,
                    "SELECTION_CHANGED",
                    "Some of the %s items have changed since they were counted, perhaps by an earlier request, so this request did nothing. Look at them again"
                            .formatted(count.get()));
        }
        return first;
    }
}
