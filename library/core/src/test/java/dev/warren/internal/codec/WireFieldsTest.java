package dev.warren.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WireFieldsTest {

    record Line(String itemName) {}

    record Box<T>(T content) {}

    record Nested(
            Line one, List<Line> list, Line[] array, Optional<Line> maybe, Map<String, Line> map, Box<Line> box) {}

    @JsonIgnoreProperties("listed")
    record Annotated(
            @JsonProperty("line") Line renamed,
            @JsonIgnore String ignored,
            String listed,
            @JsonSerialize(using = ToStringSerializer.class) Line text,
            Code code,
            Instant at) {}

    record Code(@JsonValue String value) {}

    static class Flat {
        @JsonUnwrapped(prefix = "first_")
        public Line line;

        public Line getComputed() {
            return line;
        }
    }

    sealed interface Part {}

    record Leaf(int weight) implements Part {}

    record Group(List<Part> parts) implements Part {}

    record Tree(Part root, Tree next) {}

    interface Payment {}

    record Card(String number) implements Payment {}

    record Paid(
            @JsonSubTypes(@JsonSubTypes.Type(Card.class)) List<Payment> by) {}

    record Empty() {}

    private static List<String> fields(Class<?> event) {
        return WireFields.of(Jackson2Codec.byDefault(), event, false).orElseThrow();
    }

    @Test
    void nested_fields_are_listed_through_containers_and_type_arguments() {
        assertThat(fields(Nested.class))
                .contains(
                        "one",
                        "one.itemName",
                        "list.itemName",
                        "array.itemName",
                        "maybe.itemName",
                        "map.*.itemName",
                        "box.content.itemName");
    }

    record Wrapped(Optional<String> address, List<String> items, Set<String> tags) {}

    @Test
    void an_optional_has_the_type_of_its_value_and_all_collections_have_one_type() {
        assertThat(WireFields.read(Jackson2Codec.byDefault(), Wrapped.class, Wrapped.class, false))
                .isEqualTo(Map.of("address", "String", "items", "List", "tags", "List"));
    }

    @Test
    void only_the_names_in_the_json_are_listed() {
        assertThat(fields(Annotated.class)).containsExactly("at", "code", "line", "line.itemName", "text");
        assertThat(fields(Flat.class)).containsExactly("computed", "computed.itemName", "first_itemName");
    }

    @Test
    void the_naming_strategy_of_the_mapper_applies() {
        var mapper = Jackson2Codec.defaultMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        assertThat(WireFields.of(new Jackson2Codec(mapper), Line.class, false)).hasValue(List.of("item_name"));
    }

    @Test
    void subtypes_are_followed_until_a_type_contains_itself() {
        assertThat(fields(Tree.class))
                .containsExactly(
                        "next", "root", "root.<Group>", "root.<Group>.parts", "root.<Leaf>", "root.<Leaf>.weight");
    }

    @Test
    void the_subtypes_that_a_property_lists_are_followed() {
        assertThat(fields(Paid.class)).containsExactly("by", "by.<Card>", "by.<Card>.number");
    }

    @Test
    void a_class_that_writes_itself_has_unknown_fields_and_an_empty_one_has_none() {
        assertThat(WireFields.of(Jackson2Codec.byDefault(), Code.class, false)).isEmpty();
        assertThat(fields(Empty.class)).isEmpty();
    }
}
