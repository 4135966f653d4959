package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.OrderEvent.OrderPlaced;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CatalogueTest {

    private static final JsonMapper MAPPER = new JsonMapper();

    @Test
    void the_catalogue_holds_exactly_the_events_that_have_a_schema() {
        assertThat(Released.current())
                .filteredOn(file -> file.matches(".+\\.v\\d+\\.json"))
                .map(file -> file.replace(".json", ""))
                .as("./warren documents drafts the schema of a new version")
                .containsExactlyInAnyOrderElementsOf(ShopEvents.names());
    }

    @Test
    void a_record_stands_for_all_of_its_versions() {
        assertThat(ShopEvents.versionsOf(OrderPlaced.class))
                .contains("order.placed.v1", "order.placed.v2")
                .allMatch(type -> type.startsWith("order.placed.") && ShopEvents.isA(type, OrderPlaced.class));
        assertThat(ShopEvents.isA("order.cancelled.v1", OrderPlaced.class)).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> ShopEvents.versionsOf(OrderEvent.class));
    }

    @Test
    void every_record_of_an_event_has_one_newest_type() {
        assertThat(Catalogue.types().stream()
                        .filter(type -> ShopEvents.newest(type).equals(type)))
                .<Class<?>>map(EventType::eventClass)
                .containsExactlyInAnyOrderElementsOf(
                        Golden.records(Event.class).distinct().toList());
    }

    @Test
    void only_the_events_that_name_a_person_are_personal() {
        assertThat(Catalogue.types().stream().filter(EventType::personal))
                .extracting(EventType::name)
                .containsExactly("user.registered.v1", "user.updated.v1");
    }

    @Test
    void a_type_knows_where_it_goes_and_what_describes_it() {
        EventType placed = ShopEvents.typeOf(OrderPlaced.class);

        assertThat(placed)
                .isEqualTo(Catalogue.find("order.placed.v2").orElseThrow())
                .isEqualTo(ShopEvents.typeOf(Golden.event("order.placed.v1")))
                .isEqualTo(ShopEvents.typeOf(Golden.event("order.placed.v2")));
        assertThat(placed.exchange()).isEqualTo("order.events");
        assertThat(placed.dataSchema()).isEqualTo(URI.create("urn:warren:schema:order.placed.v2"));
        assertThat(Catalogue.types())
                .extracting(EventType::exchange)
                .containsOnly("user.events", "order.events", "payment.events", "notification.events");
    }

    @Test
    void an_unknown_type_is_not_found() {
        assertThat(Catalogue.find("order.placed.v3")).isEmpty();
        assertThat(Catalogue.find(null)).isEmpty();
    }

    @Test
    void an_interface_of_events_has_no_type() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ShopEvents.typeOf(OrderEvent.class))
                .withMessage("dev.warren.events.OrderEvent is not an event record; pass the record class of one event");
    }

    @Test
    void an_unknown_version_is_refused_with_the_versions_that_are_known() {
        assertUnknown(
                "order.placed.v3", "\"order.placed.v3\" is not a known event type; the known versions are v1, v2");
        assertThatExceptionOfType(UnknownEventTypeException.class)
                .isThrownBy(() -> ShopEvents.schema("order.placed.v3"))
                .satisfies(unknown -> assertThat(unknown.type()).isEqualTo("order.placed.v3"));
    }

    @Test
    void an_unknown_type_is_refused() {
        assertUnknown(
                "order.eaten.v1", "\"order.eaten.v1\" is not a known event type; no version of this type is known");
        assertUnknown("order.placed", "\"order.placed\" is not a known event type; the known versions are v1, v2");
        assertUnknown("common", "\"common\" is not a known event type; no version of this type is known");
        assertUnknown("", "\"\" is not a known event type; no version of this type is known");
        assertUnknown(null, "null is not a known event type; no version of this type is known");
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void a_schema_keeps_the_rules_of_schemas(String schema) {
        assertThat(Schemas.errorsInSchema(schema)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.warren.events.Golden#types")
    void a_schema_names_its_type_and_describes_every_field(EventType type) throws Exception {
        JsonNode schema = MAPPER.readTree(ShopEvents.schema(type.name()));

        assertThat(schema.get("$id").textValue()).isEqualTo(type.dataSchema().toString());
        assertThat(schema.hasNonNull("title")).isTrue();
        assertThat(schema.findValues("properties"))
                .isNotEmpty()
                .allSatisfy(fields -> assertThat(fields)
                        .allSatisfy(field -> assertThat(field.has("description") || field.has("$ref"))
                                .isTrue()));
    }

    @ParameterizedTest
    @MethodSource("dev.warren.events.Golden#types")
    void the_newest_schema_has_the_fields_of_its_record(EventType type) throws Exception {
        if (type.equals(ShopEvents.newest(type))) {
            assertThat(MAPPER.readTree(ShopEvents.schema(type.name()))
                            .get("properties")
                            .fieldNames())
                    .toIterable()
                    .containsExactlyElementsOf(Stream.of(type.eventClass().getRecordComponents())
                            .map(RecordComponent::getName)
                            .toList());
        }
    }

    private static Stream<String> schemas() {
        return Stream.concat(
                Stream.of(Catalogue.sharedSchema()), Golden.types().map(type -> ShopEvents.schema(type.name())));
    }

    private static void assertUnknown(String type, String problem) {
        assertThatExceptionOfType(UnknownEventTypeException.class)
                .isThrownBy(() -> Catalogue.read(type, new byte[0]))
                .withMessage("UNKNOWN_EVENT_TYPE: " + problem
                        + ". Deploy a release that supports it and redrive the message, or discard it");
    }
}
