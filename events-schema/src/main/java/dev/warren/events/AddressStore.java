package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A request to user-service to store a delivery address. Equal addresses of one user get the same ID, so the request
 * can be repeated. It contains personal data, which {@code toString()} omits.
 *
 * @since 0.1.0
 */
public record AddressStore(UserId userId, Address address) {

    public AddressStore {
        Checks.present("userId", userId);
        Checks.present("address", address);
    }

    /**
     * The reply.
     *
     * @param addressId null if the user is unknown or erased
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Stored(@Nullable UUID addressId) {}
}
