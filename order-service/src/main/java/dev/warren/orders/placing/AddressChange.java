package dev.warren.orders.placing;

import static dev.warren.orders.placing.OrderRequest.PRESENT;
import static dev.warren.orders.placing.OrderRequest.TEXT;
import static dev.warren.orders.placing.OrderRequest.TEXT_RULE;

import dev.warren.events.Address;
import dev.warren.orders.placing.Countries.Country;
import io.micronaut.core.annotation.Introspected;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The new delivery address of an order. Each text has 1 to 200 characters.
 *
 * @param name the name of the recipient
 * @param line1 the street and number
 * @param region the state or province
 * @param country an ISO 3166-1 alpha-2 code
 * @param expectedVersion the {@code version} that the order must have
 */
@Introspected
public record AddressChange(
        @NotNull(message = PRESENT) @Pattern(regexp = TEXT, message = TEXT_RULE)
        String name,

        @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
        String company,

        @NotNull(message = PRESENT) @Pattern(regexp = TEXT, message = TEXT_RULE)
        String line1,

        @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
        String line2,

        @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
        String postalCode,

        @NotNull(message = PRESENT) @Pattern(regexp = TEXT, message = TEXT_RULE)
        String city,

        @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
        String region,

        @NotNull(message = PRESENT)
        @Country(allowsUnknown = false)
        @Schema(pattern = "^(" + Countries.REAL_CODES + ")$")
        String country,

        @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
        String phone,

        @Nullable Long expectedVersion) {

    public Address toAddress() {
        return new Address(name, company, line1, line2, postalCode, city, region, country, phone);
    }

    /** Omits the values, which are personal data. */
    @Override
    public String toString() {
        return "AddressChange[]";
    }
}
