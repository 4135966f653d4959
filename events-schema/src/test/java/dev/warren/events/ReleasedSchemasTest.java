package dev.warren.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.events.Released.Copy;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The gate that every change of a schema passes. */
class ReleasedSchemasTest {

    /** Change 9 allowed a zero total. Its step in docs/operations/upgrades.md is to upgrade the consumers first. */
    private static final int ZERO_TOTALS = 9;

    private static final Set<String> WITH_ZERO_TOTALS = Set.of("order.cancelled.v1.json", "order.confirmed.v1.json");

    @Test
    void what_was_released_never_changes() throws Exception {
        List<String> recorded = Files.readAllLines(Released.folder().resolve("released.sha256"), UTF_8);
        var found = new ArrayList<String>();
        for (Copy copy : Released.copies()) {
            found.add(hash(copy.text()) + "  " + copy);
        }

        assertThat(found)
                .as("Consumers rely on the released schemas, so do not edit them. Copy a changed schema to a new"
                        + " folder under released/ and append its hash to released.sha256")
                .isEqualTo(recorded);
    }

    static Stream<String> current() {
        return Released.current().stream();
    }

    @ParameterizedTest
    @MethodSource("current")
    void a_schema_is_recorded_as_it_is(String file) throws Exception {
        int next = Released.copies().getLast().change() + 1;
        assertThat(Released.currentText(file))
                .as(
                        "When %1$s is final, record it. Run the commands for several schemas in the order of their"
                                + " names:%n(cd events-schema/src/test/resources/released && mkdir -p %2$d &&"
                                + " cp ../../../main/resources/schemas/%1$s %2$d &&"
                                + " echo '%3$s  %2$d/%1$s' >> released.sha256)%n",
                        file, next, hash(Released.currentText(file)))
                .isEqualTo(Released.newest(file).map(Copy::text).orElse("not released yet"));
    }

    static Stream<Copy> released() {
        return Released.copies().stream().filter(copy -> !copy.shared());
    }

    @ParameterizedTest
    @MethodSource("released")
    void a_schema_breaks_nobody_who_knows_it_as_it_was(Copy copy) {
        String type = copy.file().replaceFirst("\\.json$", "");
        assertThat(Released.current(copy.file()))
                .as(
                        "%s was removed, but its events may remain in queues, dead letters and the journal, and"
                                + " are consumed by %s",
                        copy.file(), Hearers.of(type))
                .isPresent();

        assertThat(breaks(copy, Released.current(copy.file()).orElseThrow())).isEmpty();
    }

    @Test
    void a_change_that_breaks_somebody_is_refused_and_says_whom() {
        Copy placed = Released.newest("order.placed.v1.json").orElseThrow();
        ObjectNode changed = placed.schema().deepCopy();
        ObjectNode fields = (ObjectNode) changed.get("properties");
        changed.withArrayProperty("required").add("coupon");
        fields.putObject("coupon").put("type", "string");
        fields.remove("paymentMethod");
        ((ObjectNode) changed.at("/properties/items/items/properties/quantity")).put("maximum", 100);

        assertThat(breaks(placed, changed))
                .containsExactly(
                        "order.placed.v1 $.items[].quantity changed its maximum from 10000 to 100: user-service, once"
                                + " upgraded, cannot read earlier events in queues, dead letters and the journal."
                                + " Add a new version instead (see docs/shop/change-an-event.md)",
                        "order.placed.v1 $.paymentMethod was removed: user-service, until upgraded, cannot read new"
                                + " events. Add a new version instead (see docs/shop/change-an-event.md)",
                        "order.placed.v1 $.coupon became required: user-service, once upgraded, cannot read earlier"
                                + " events in queues, dead letters and the journal."
                                + " Add a new version instead (see docs/shop/change-an-event.md)");
    }

    @Test
    void a_change_of_what_the_schemas_share_is_found_where_it_is_used() {
        Copy reserved = Released.newest("user.credit-reserved.v1.json").orElseThrow();
        var changes = SchemaChanges.between(reserved.schema(), reserved::definition, reserved.schema(), reference -> {
            JsonNode definition = reserved.definition(reference).deepCopy();
            if (reference.endsWith("/money")) {
                ((ObjectNode) definition.at("/properties/currency")).put("pattern", "^[A-Z]{3}$");
            }
            return definition;
        });

        assertThat(changes).extracting(SchemaChange::path).containsExactly("$.amount.currency");
    }

    @Test
    void allowing_a_reserved_value_is_a_change() {
        Copy refused = Released.newest("order-approval.refused.v1.json").orElseThrow();
        ObjectNode changed = refused.schema().deepCopy();
        changed.withObject("/properties/code").remove("not");

        assertThat(breaks(refused, changed)).singleElement().asString().contains("$.code excludes different values");
    }

    private static List<String> breaks(Copy released, JsonNode changed) {
        String type = released.file().replaceFirst("\\.json$", "");
        return SchemaChanges.between(released.schema(), released::definition, changed, Released::currentDefinition)
                .stream()
                .filter(change -> !isAnnounced(released, change))
                .map(change -> "%s %s %s: %s. Add a new version instead (see docs/shop/change-an-event.md)"
                        .formatted(type, change.path(), change.what(), whom(change, Hearers.of(type))))
                .toList();
    }

    private static boolean isAnnounced(Copy released, SchemaChange change) {
        return released.change() < ZERO_TOTALS
                && WITH_ZERO_TOTALS.contains(released.file())
                && change.path().equals("$.total.amount")
                && change.breaks() == SchemaChange.Breaks.YESTERDAYS_HEARERS;
    }

    private static String whom(SchemaChange change, String hearers) {
        String untilUpgraded = hearers + ", until upgraded, cannot read new events";
        String onceUpgraded = "once upgraded, cannot read earlier events in queues, dead letters and the journal";
        return switch (change.breaks()) {
            case YESTERDAYS_HEARERS -> untilUpgraded;
            case TODAYS_HEARERS -> hearers + ", " + onceUpgraded;
            case BOTH -> untilUpgraded + ", and " + onceUpgraded;
        };
    }

    private static String hash(String text) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    }
}
