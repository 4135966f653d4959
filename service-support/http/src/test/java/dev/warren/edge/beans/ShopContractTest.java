package dev.warren.edge.beans;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.PublishedEvent;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShopContractTest {

    private static final Object PLACED = ShopContract.IMPERSONAL.read("order.placed.v2", """
            {
              "orderId": "019b2f51-08c4-7e5a-b7d3-6c1f2a9e4b80",
              "userId": "019b2f4e-6a10-7c3d-9f21-0b5e8d4c7a62",
              "items": [
                {
                  "sku": "TEA-DARJEELING-250G",
                  "quantity": 3,
                  "unitPrice": {
                    "amount": "12.50",
                    "currency": "EUR"
                  },
                  "taxRate": "0.07"
                },
                {
                  "sku": "TEAPOT-CAST-IRON",
                  "quantity": 1,
                  "unitPrice": {
                    "amount": "26.90",
                    "currency": "EUR"
                  },
                  "taxRate": "0.19"
                }
              ],
              "total": {
                "amount": "64.40",
                "currency": "EUR"
              },
              "paymentMethod": {
                "kind": "CARD",
                "token": "pm_card_visa"
              },
              "deliveryCountry": "DE"
            }""".getBytes(UTF_8));

    private static Message placed(ShopContract contract) {
        var event = new PublishedEvent(PLACED, 1, Instant.parse("2026-01-02T03:04:05Z"));
        return new EventMessages<>(new Participant("order-service", "order", Set.of()), contract)
                .write(event, null, SpanContext.getInvalid());
    }

    /** With another id, a consumer would handle an event that is sent again after an upgrade twice. */
    @Test
    void an_event_has_the_id_that_released_services_gave_it() {
        assertThat(placed(ShopContract.IMPERSONAL).id()).hasToString("019b7ca9-8c88-779f-aac9-63bb4c8f5413");
    }

    @Test
    void an_event_is_published_in_the_chosen_version_under_the_same_id() {
        Message newest = placed(ShopContract.IMPERSONAL);
        Message older = placed(ShopContract.IMPERSONAL.publishing(List.of("order.placed.v1")));

        assertThat(newest.routingKey()).isEqualTo("order.placed.v2");
        assertThat(older.routingKey()).isEqualTo("order.placed.v1");
        assertThat(older.properties().getHeaders())
                .containsEntry("cloudEvents:type", "order.placed.v1")
                .containsEntry("cloudEvents:dataschema", "urn:warren:schema:order.placed.v1");
        assertThat(older.body()).isNotEqualTo(newest.body());
        assertThat(older.id()).isEqualTo(newest.id());
    }
}
