package dev.warren.notifications.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.events.OrderItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The column {@code notifications.items}: JSON in the form that events have, or null if there are no items. */
final class StoredItems {

    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            // During a rolling release, a later release may have stored more.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private StoredItems() {}

    static @Nullable String write(List<OrderItem> items) {
        try {
            return items.isEmpty() ? null : JSON.writeValueAsString(items);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Could not serialize the order's items as JSON", e);
        }
    }

    static List<OrderItem> read(@Nullable String items) {
        try {
            return items == null ? List.of() : List.of(JSON.readValue(items, OrderItem[].class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The column notifications.items cannot be parsed; it may have been modified outside the service",
                    e);
        }
    }
}
