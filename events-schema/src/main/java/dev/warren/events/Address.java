package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A delivery address. It is personal data, so {@code toString()} omits it, and events contain only its ID. Each text
 * has 1 to 200 characters.
 *
 * @param region the state or province
 * @param country an ISO 3166-1 alpha-2 code
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Address(
        String name,
        @Nullable String company,
        String line1,
        @Nullable String line2,
        @Nullable String postalCode,
        String city,
        @Nullable String region,
        String country,
        @Nullable String phone) {

    public Address {
        Checks.name("name", name);
        optional("company", company);
        Checks.name("line1", line1);
        optional("line2", line2);
        optional("postalCode", postalCode);
        Checks.name("city", city);
        optional("region", region);
        Checks.country("country", country);
        optional("phone", phone);
    }

    private static void optional(String field, @Nullable String value) {
        if (value != null) {
            Checks.name(field, value);
        }
    }

    @Override
    public String toString() {
        return "Address[]";
    }
}
