package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How the customer can follow a shipment. Every field is optional.
 *
 * @param carrier 1 to 64 characters
 * @param trackingNumber 1 to 128 characters
 * @param trackingUrl an absolute HTTP or HTTPS URL without a user name or password, of at most 2,000 ASCII characters
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Tracking(
        @Nullable String carrier,
        @Nullable String trackingNumber,
        @Nullable String trackingUrl) {

    public static final Tracking NONE = new Tracking(null, null, null);

    public Tracking {
        Checks.optionalText("carrier", carrier, 64);
        Checks.optionalText("trackingNumber", trackingNumber, 128);
        Checks.webUrl("trackingUrl", trackingUrl);
    }
}
