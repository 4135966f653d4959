package dev.warren.payments.provider.stripe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.stripe.exception.StripeException;
import com.stripe.param.EventListParams;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.ProviderHistory;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the movements from Stripe's events, because no object has the time at which its status changed. */
@Singleton
@Requires(property = "payments.provider", pattern = "(?i)stripe")
public final class StripeHistory implements ProviderHistory {

    private static final JsonMapper JSON = new JsonMapper();

    private static final List<String> TYPES = List.of(
            "payment_intent.succeeded", "refund.created", "refund.updated", "refund.failed", "charge.dispute.closed");

    private final StripeApi api;

    public StripeHistory(StripeEvents events) {
        this.api = events.api();
    }

    @Override
    public void list(Instant from, Instant to, Consumer<List<Moved>> pages) {
        var which = EventListParams.builder()
                .addAllType(TYPES)
                .setLimit(StripePages.SIZE)
                .setCreated(EventListParams.Created.builder()
                        .setGte(from.getEpochSecond())
                        .setLte(to.getEpochSecond())
                        .build());
        try {
            while (true) {
                var page = api.v1().events().list(which.build());
                // The library binds only the objects of its own API version.
                JsonNode events = JSON.readTree(page.getLastResponse().body()).path("data");
                pages.accept(events.valueStream().flatMap(StripeHistory::read).toList());
                if (!page.getHasMore()) {
                    return;
                }
                which.setStartingAfter(page.getData().getLast().getId());
            }
        } catch (StripeException e) {
            throw StripeApi.unknown(e);
        } catch (JsonProcessingException e) {
            throw new OutcomeUnknownException("Stripe returned an event list that is not valid JSON");
        }
    }

    private static Stream<Moved> read(JsonNode event) {
        JsonNode about = event.at("/data/object");
        String id = about.path("id").asText();
        boolean isIntent = about.path("object").asText().equals("payment_intent");
        boolean isReversal = about.path("status").asText().matches("failed|canceled|won|warning_closed");
        String intent = isIntent ? id : about.path("payment_intent").asText("");
        return intent.isEmpty()
                ? Stream.empty()
                : Stream.of(new Moved(
                        intent,
                        id,
                        isReversal,
                        Instant.ofEpochSecond(event.path("created").asLong())));
    }
}
