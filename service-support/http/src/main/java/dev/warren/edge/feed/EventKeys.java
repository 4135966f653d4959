package dev.warren.edge.feed;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The attributes by which a {@link Selection} selects an event.
 *
 * @param subject null if it has none
 * @param order its correlation id, null if it belongs to no order
 * @param owner null if it belongs to no customer
 */
record EventKeys(
        String type,
        @Nullable String subject,
        @Nullable String order,
        @Nullable UUID owner) {}
