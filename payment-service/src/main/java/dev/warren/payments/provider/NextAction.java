package dev.warren.payments.provider;

import org.jspecify.annotations.Nullable;

/**
 * How the customer completes a payment. The URL and the secret belong to the customer and are never stored or logged.
 *
 * @param type the provider's name for the action
 * @param url the page at which the customer acts; null if the action needs the provider's client library
 * @param clientSecret lets the provider's client library perform the action
 */
public record NextAction(
        @Nullable String type,
        @Nullable String url,
        @Nullable String clientSecret) {

    @Override
    public String toString() {
        return "NextAction[" + type + "]";
    }
}
