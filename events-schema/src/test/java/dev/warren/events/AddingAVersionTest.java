package dev.warren.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import java.util.Map;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Adds versions in both ways that the manual describes, with made-up events. */
class AddingAVersionTest {

    /** The schema that was released. */
    private static final String V1_SCHEMA = """
            {"type":"object","required":["table","guest"],
             "properties":{"table":{"type":"integer"},"guest":{"type":"string"}}}""";

    private static final String V2_SCHEMA = """
            {"type":"object","required":["table","guests"],
             "properties":{"table":{"type":"integer"},"guests":{"type":"array","items":{"type":"string"}}}}""";

    private static final String V1_EXAMPLE = "{\"table\":7,\"guest\":\"Ada\"}";
    private static final String V2_EXAMPLE = "{\"table\":7,\"guests\":[\"Ada\",\"Eve\"]}";

    /** The event's own record is the newest. */
    record TableReserved(
            int table, List<String> guests, @Nullable String note) {

        /** Optional fields came later, and whoever says none need not know them. */
        TableReserved(int table, List<String> guests) {
            this(table, guests, null);
        }
    }

    /** The older version, with the conversions in both directions. */
    record TableReservedV1(int table, String guest) {

        static TableReservedV1 of(TableReserved event) {
            return new TableReservedV1(event.table(), event.guests().getFirst());
        }

        TableReserved upcast() {
            return new TableReserved(table, List.of(guest));
        }
    }

    private static final EventTypes<TableReserved> CATALOGUE = new EventTypes<>(List.of(
            EventCodec.older(
                    EventType.of("table.reserved.v1", TableReserved.class),
                    TableReserved.class,
                    TableReservedV1.class,
                    TableReservedV1::upcast,
                    TableReservedV1::of),
            EventCodec.newest(EventType.of("table.reserved.v2", TableReserved.class), TableReserved.class)));

    @Test
    void in_place_the_change_would_break_somebody() throws Exception {
        assertThat(SchemaChanges.between(json(V1_SCHEMA), unused -> null, json(V2_SCHEMA), unused -> null))
                .extracting(change -> change.path() + " " + change.breaks())
                .containsExactly("$.guest YESTERDAYS_HEARERS", "$.guests TODAYS_HEARERS");
    }

    @Test
    void whoever_decides_knows_the_newest_version_only() {
        assertThat(CATALOGUE.read("table.reserved.v1", V1_EXAMPLE.getBytes(UTF_8)))
                .isEqualTo(new TableReserved(7, List.of("Ada")));
        assertThat(CATALOGUE.read("table.reserved.v2", V2_EXAMPLE.getBytes(UTF_8)))
                .isEqualTo(new TableReserved(7, List.of("Ada", "Eve")));
    }

    @Test
    void the_newest_version_is_said_and_the_older_one_can_be() {
        var event = new TableReserved(7, List.of("Ada", "Eve"));

        assertThat(CATALOGUE.newest(event.getClass()).name()).isEqualTo("table.reserved.v2");
        assertThat(CATALOGUE.write("table.reserved.v2", event)).asString(UTF_8).isEqualTo(V2_EXAMPLE);
        assertThat(CATALOGUE.write("table.reserved.v1", event)).asString(UTF_8).isEqualTo(V1_EXAMPLE);
    }

    @Test
    void an_optional_field_is_said_or_left_out() {
        var event = new TableReserved(7, List.of("Ada", "Eve"), "by the window");
        String json = V2_EXAMPLE.replace("}", ",\"note\":\"by the window\"}");

        assertThat(CATALOGUE.write("table.reserved.v2", event)).asString(UTF_8).isEqualTo(json);
        assertThat(CATALOGUE.read("table.reserved.v2", json.getBytes(UTF_8))).isEqualTo(event);
    }

    /** A possible successor of {@code order.confirmed.v1}. */
    record Confirmed(OrderId orderId, UserId userId, Money total, String shopName) {
        Confirmed {
            Checks.present("total", total);
            Checks.present("shopName", shopName);
        }
    }

    private static EventCodec<Confirmed> confirmedWithout(String field) {
        return Catalogue.lacking("order.confirmed.v1", Confirmed.class, Map.of(field, "unknown"));
    }

    @Test
    void a_version_that_only_lacks_a_field_is_read_with_its_placeholder_and_written_without_it() {
        var older = confirmedWithout("shopName");
        String example = Golden.tree("order.confirmed.v1").toString();

        Confirmed read = older.read(example.getBytes(UTF_8));

        assertThat(read.shopName()).isEqualTo("unknown");
        assertThat(older.write(new Confirmed(read.orderId(), read.userId(), read.total(), "Tea & Co")))
                .asString(UTF_8)
                .isEqualTo(example);
    }

    @Test
    void a_version_that_only_lacks_a_field_is_still_read_strictly() {
        var older = confirmedWithout("shopName");

        Map.of("null", "$", "[]", "$", "{} {}", "$", "{}", "$.total", "{\"orderId\":7}", "$.orderId")
                .forEach((json, path) -> assertThatExceptionOfType(InvalidEventException.class)
                        .isThrownBy(() -> older.read(json.getBytes(UTF_8)))
                        .satisfies(refusal -> assertThat(refusal.path()).isEqualTo(path)));
    }

    @Test
    void a_placeholder_cannot_replace_a_field_that_the_older_version_has() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> confirmedWithout("total"))
                .withMessageStartingWith("order.confirmed.v1 has placeholders for [total], but lacks only [shopName]");
    }

    private static JsonNode json(String text) throws Exception {
        return new JsonMapper().readTree(text);
    }
}
