package dev.warren.payments.provider.stripe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.stripe.exception.SignatureVerificationException;
import com.stripe.exception.StripeException;
import com.stripe.net.Webhook;
import com.stripe.param.EventListParams;
import dev.warren.payments.provider.OutcomeUnknownException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Stripe's events, pushed or asked for. Of each only the payment that it names counts, so order and repetition do not. Thread-safe. */
public record StripeEvents(StripeApi api, StripeSettings settings, Clock clock) {
    /** How long Stripe keeps them. */
    public static final Duration KEPT = Duration.ofDays(30);

    private static final JsonMapper JSON = new JsonMapper();
    /** What can happen to a payment that waits for nothing, and so does not ask by itself. */
    private static final List<String> UNAWAITED = List.of(
            "refund.created",
            "refund.updated",
            "refund.failed",
            "charge.dispute.created",
            "charge.dispute.updated",
            "charge.dispute.closed");

    /** @param reference of the payment; empty if the event is about none */
    public record Signal(String reference, boolean isAboutReturns) {
        static Signal of(JsonNode event) {
            JsonNode about = event.at("/data/object");
            boolean isIntent = about.path("object").asText().equals("payment_intent");
            return new Signal(about.path(isIntent ? "id" : "payment_intent").asText(""), !isIntent);
        }
    }

    /** @return empty unless the endpoint's secret has signed it within the last five minutes, and it is of our mode */
    public Optional<Signal> verified(String body, String signature) {
        if (settings.webhookSecret() == null) {
            return Optional.empty();
        }
        try {
            Webhook.Signature.verifyHeader(body, signature, settings.webhookSecret(), Webhook.DEFAULT_TOLERANCE, clock);
            JsonNode event = JSON.readTree(body);
            return event.path("livemode").asBoolean() == settings.live()
                    ? Optional.of(Signal.of(event))
                    : Optional.empty();
        } catch (SignatureVerificationException
                | JsonProcessingException
                | NumberFormatException
                | IndexOutOfBoundsException notStripes) {
            return Optional.empty();
        }
    }

    /**
     * @param isLost whether a restore has lost what this service did at a time
     * @throws OutcomeUnknownException if Stripe does not tell
     */
    public Set<Signal> since(Instant time, Predicate<Instant> isLost) {
        var signals = new LinkedHashSet<Signal>();
        var which = EventListParams.builder()
                .addAllType(UNAWAITED)
                .setLimit(100L)
                .setCreated(EventListParams.Created.builder()
                        .setGte(time.getEpochSecond())
                        .build());
        try {
            while (true) {
                var page = api.v1().events().list(which.build());
                // As it came: the library binds the objects of its own API version only.
                for (JsonNode event :
                        JSON.readTree(page.getLastResponse().body()).path("data")) {
                    if (!isExpected(event)
                            || isLost.test(
                                    Instant.ofEpochSecond(event.path("created").asLong()))) {
                        signals.add(Signal.of(event));
                    }
                }
                if (!page.getHasMore()) {
                    return signals;
                }
                which.setStartingAfter(page.getData().getLast().getId());
            }
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        } catch (JsonProcessingException e) {
            throw new OutcomeUnknownException("Stripe returned an event list that is not valid JSON");
        }
    }

    /** The usual progress of a refund that this service created, which its payment polls for anyway. */
    private static boolean isExpected(JsonNode event) {
        JsonNode about = event.at("/data/object");
        return about.path("metadata").has(StripeReturns.KEY)
                && !about.path("status").asText().matches("failed|canceled");
    }
}
