package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.Channel;
import dev.warren.events.EventType;
import dev.warren.events.OrderId;
import dev.warren.events.ShopEvents;
import dev.warren.events.TaxRate;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventDraftsTest {

    private static final List<EventType> PLACED = Stream.of("order.placed.v1", "order.placed.v2")
            .map(name -> ShopEvents.find(name).orElseThrow())
            .toList();

    @TempDir
    Path resources;

    @Test
    void a_new_version_gets_a_schema_and_an_example_once() throws IOException {
        for (String name : List.of("schemas/order.placed.v1.json", "examples/order.placed.v1.json")) {
            Files.createDirectories(resources.resolve(name).getParent());
            try (var released = ShopEvents.class.getResourceAsStream("/" + name)) {
                Files.copy(released, resources.resolve(name));
            }
        }
        Path schema = resources.resolve("schemas/order.placed.v2.json");
        Path example = resources.resolve("examples/order.placed.v2.json");

        assertThat(EventDrafts.write(resources, PLACED)).containsExactly(schema, example);

        assertThat(Files.readString(schema))
                .contains("\"$id\": \"urn:warren:schema:order.placed.v2\"", "\"paymentMethod\", \"deliveryCountry\"");
        assertThat(Files.readString(example)).contains("\"deliveryCountry\": \"ZZ\"");
        assertThat(EventDrafts.write(resources, PLACED)).isEmpty();
    }

    @Test
    void a_first_version_is_not_drafted() {
        assertThatThrownBy(() -> EventDrafts.write(resources, PLACED))
                .isInstanceOf(LocalException.class)
                .hasMessageContaining("no earlier version of order.placed.v1");
    }

    record ReviewPassed(OrderId orderId, @Nullable String reviewer) {}

    record ReviewFailed(OrderId orderId, String reviewer) {}

    @Test
    void a_new_event_is_drafted_from_its_record_and_the_other_examples() throws IOException {
        Path schema = Files.createDirectory(resources.resolve("schemas")).resolve("user.review-passed.v1.json");
        Path example = Files.createDirectory(resources.resolve("examples")).resolve("user.review-passed.v1.json");
        var passed = new EventType("user.review-passed.v1", ReviewPassed.class, "x", URI.create("urn:a"), false);
        var failed = new EventType("user.review-failed.v1", ReviewFailed.class, "x", URI.create("urn:b"), false);

        assertThat(EventDrafts.write(resources, List.of(passed))).containsExactly(schema, example);

        assertThat(Files.readString(schema)).contains("Review passed", "common#/$defs/orderId", "reviewer");
        assertThat(Files.readString(example)).contains("orderId").doesNotContain("reviewer");
        assertThatThrownBy(() -> EventDrafts.write(resources, List.of(failed)))
                .hasMessageContaining("no example has a value for the field reviewer");
    }

    record Fee(Money amount, int units, TaxRate rate) {}

    record Next(OrderId orderId, Channel sentBy, @Nullable List<Fee> fees) {}

    @Test
    void a_schema_keeps_the_earlier_fields_and_derives_the_new_ones_from_the_record() {
        JsonNode earlier = Yaml.read("{properties: {orderId: {description: Kept}, removed: {type: string}}}");
        var type = new EventType("order.next.v2", Next.class, "order.events", URI.create("urn:next"), false);

        Object draft = SchemaDraft.of(type, earlier);

        assertThat(draft).isEqualTo(Yaml.read("""
                $id: urn:next
                required: [orderId, sentBy]
                properties:
                  orderId: {description: Kept}
                  sentBy: {enum: [email, record], description: The sent by.}
                  fees:
                    type: array
                    description: The fees.
                    items:
                      title: Fee
                      type: object
                      required: [amount, units, rate]
                      properties:
                        amount: {$ref: "urn:warren:schema:common#/$defs/money", description: The amount.}
                        units: {type: integer, description: The units.}
                        rate: {type: string, description: The rate.}
                """));
    }

    @Test
    void the_table_of_event_types_gets_the_newest_version() {
        String newest = ShopEvents.newest(PLACED.getFirst()).name();
        String row = "| `user.x.v1`, `%s` | Unlike `order.placed.v1` |\n";
        String updated = DocumentsCommand.withNewestVersions(row.formatted("order.placed.v1"));

        assertThat(updated).isEqualTo(row.formatted(newest));
        assertThat(DocumentsCommand.withNewestVersions(updated + "| `order.placed.v1` | Stored |"))
                .isEqualTo(updated + "| `order.placed.v1` | Stored |");
    }
}
