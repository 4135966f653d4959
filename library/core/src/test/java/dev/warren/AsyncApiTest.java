package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AsyncApiTest {

    record Item(String sku, int quantity) {}

    @Event("order.placed.v1")
    record OrderPlaced(
            UUID order,
            Instant at,
            List<Item> items,
            @Nullable String note) {}

    @Event(value = "parcel.sent.v1", schema = "https://example.org/parcel.json")
    record ParcelSent(UUID order) {}

    @Test
    void records_tell_who_publishes_and_consumes_what_and_how_it_looks() throws Exception {
        JsonNode document = new ObjectMapper()
                .readTree(Warren.service("shop")
                        .publishes(OrderPlaced.class)
                        .on(ParcelSent.class, (sent, transaction) -> {})
                        .asyncApi());

        assertThat(document.path("operations"))
                .hasToString(
                        "{\"publishes.order.placed.v1\":{\"action\":\"send\",\"channel\":{\"$ref\":\"#/channels/order.placed.v1\"}},"
                                + "\"consumes.parcel.sent.v1\":{\"action\":\"receive\",\"channel\":{\"$ref\":\"#/channels/parcel.sent.v1\"}}}");
        assertThat(document.at("/channels/parcel.sent.v1/bindings/amqp/exchange/name")
                        .asText())
                .isEqualTo("parcel.events");
        assertThat(document.at("/components/messages/parcel.sent.v1/payload/$ref")
                        .asText())
                .isEqualTo("https://example.org/parcel.json");
        JsonNode payload = document.at("/components/messages/order.placed.v1/payload");
        assertThat(payload.path("required")).hasSize(4);
        assertThat(payload.at("/properties/order")).hasToString("{\"type\":\"string\",\"format\":\"uuid\"}");
        assertThat(payload.at("/properties/at/format").asText()).isEqualTo("date-time");
        assertThat(payload.at("/properties/items/items/properties/quantity/type")
                        .asText())
                .isEqualTo("integer");
        assertThat(payload.at("/properties/note/type")).hasToString("[\"string\",\"null\"]");
    }
}
