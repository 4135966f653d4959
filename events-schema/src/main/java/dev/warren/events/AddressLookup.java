package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request to user-service for one of a user's delivery addresses.
 *
 * @since 0.1.0
 */
public record AddressLookup(UserId userId, UUID addressId) {

    public AddressLookup {
        Checks.present("userId", userId);
        Checks.present("addressId", addressId);
    }

    /**
     * The reply. It contains personal data, which {@code toString()} omits.
     *
     * @param address null if it has been erased
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Found(@Nullable Address address) {}
}
