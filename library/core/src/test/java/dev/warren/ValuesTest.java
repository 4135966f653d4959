package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Traces;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import io.opentelemetry.api.trace.SpanContext;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A handler receives the values that were published. */
class ValuesTest {

    private static final ZonedDateTime LIMA = ZonedDateTime.parse("2028-02-29T23:45-05:00[America/Lima]");

    /** The second 02:30 of the night in which summer time ends. */
    private static final ZonedDateTime OSLO = ZonedDateTime.parse("2027-10-31T02:30+01:00[Europe/Oslo]");

    private static final ZonedDateTime ROME = OSLO.withZoneSameInstant(ZoneId.of("Europe/Rome"));

    /** The default mapper of the previous release. */
    private static final ObjectMapper RELEASED = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    @Event("flight.departed.v1")
    record Departed(String flight, ZonedDateTime at) {}

    @Event("flight.delayed.v1")
    record Delayed(String flight, OffsetDateTime until, OffsetTime boarding) {}

    @Event("flight.routed.v1")
    record Routed(String flight, List<ZonedDateTime> stops, Map<String, Departed> legs, Optional<ZonedDateTime> back) {}

    @Event("flight.timed.v1")
    record Timed(String flight, Map<Integer, ZonedDateTime> gates) {}

    @Event("flight.seated.v1")
    record Seated(String flight, Optional<String> meal, OptionalInt row, OptionalLong miles, OptionalDouble weight) {}

    @Event("flight.priced.v1")
    record Priced(String flight, BigDecimal fare, double discount) {}

    @Event("flight.noted.v1")
    record Noted(String flight, Map<String, Object> details) {}

    @Event("flight.changed.v1")
    record Changed(String flight, List<Change> changes) {}

    @Event("flight.printed.v1")
    record Printed(
            String flight,
            @JsonFormat(pattern = "dd.MM.yyyy HH:mm XXX") ZonedDateTime at) {}

    /** Jackson buffers such an object, because it has no type id to begin with. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
    @JsonSubTypes({@JsonSubTypes.Type(Rebooking.class), @JsonSubTypes.Type(Refund.class)})
    interface Change {}

    record Rebooking(ZonedDateTime at, BigDecimal fee, String agent) implements Change {}

    record Refund(ZonedDateTime at, BigDecimal fee, boolean cash) implements Change {}

    static Stream<Record> events() {
        var fares = Stream.of("7.10", "100", "1E+3", "0.00", "1E+400", "-1E-400", "-98765432109876543210.012345678900")
                .map(it -> new Priced("LA1", new BigDecimal(it), -0.0));
        return Stream.concat(
                fares,
                Stream.of(
                        new Departed("LA1", LIMA),
                        new Departed("LA1", LIMA.withZoneSameInstant(ZoneId.of("UTC"))),
                        new Departed("$zones", LIMA.withFixedOffsetZone()),
                        new Delayed("LA1", LIMA.toOffsetDateTime(), OffsetTime.parse("06:15:30+05:45")),
                        new Routed(
                                "LA1",
                                List.of(OSLO, ROME, OSLO.withEarlierOffsetAtOverlap()),
                                Map.of("a/b~c", new Departed("LA2", LIMA)),
                                Optional.of(ROME)),
                        new Changed(
                                "LA1",
                                List.of(
                                        new Rebooking(OSLO, new BigDecimal("5.00"), "desk"),
                                        new Refund(LIMA, new BigDecimal("0.10"), true))),
                        new Timed("LA1", Map.of(7, OSLO, 8, ROME)),
                        new Printed("LA1", LIMA),
                        new Seated(
                                "LA1",
                                Optional.of("vegan"),
                                OptionalInt.of(3),
                                OptionalLong.of(Long.MAX_VALUE),
                                OptionalDouble.of(0.1)),
                        noSeat()));
    }

    private static Seated noSeat() {
        return new Seated("LA1", Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());
    }

    private static WarrenBuilder service(Class<?> event) {
        return Warren.service("airline").publishes(event).consumes(event);
    }

    private static byte[] write(WarrenBuilder service, Object event) {
        return service.contract().write(EventBuilder.annotated(event.getClass()).name(), event);
    }

    private static Object read(Class<?> type, String body) {
        return service(type).contract().read(EventBuilder.annotated(type).name(), body.getBytes(UTF_8));
    }

    @ParameterizedTest
    @MethodSource("events")
    void an_event_is_consumed_as_it_was_published(Record event) {
        var service = service(event.getClass());
        for (String encoding : List.of("json", "cbor")) {
            var messages = new EventMessages<>(service.participant(), service.contract(), encoding);
            var message = messages.write(
                    new PublishedEvent(event, 1, Instant.EPOCH), null, Traces.next(SpanContext.getInvalid()));

            assertThat(messages.read(message.properties(), message.body()).event())
                    .as(encoding)
                    .isEqualTo(event);
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void a_request_is_read_as_it_was_written(Record question) throws Exception {
        var formats = new Formats(new JavaTimeModule());
        for (Format format : List.of(Format.JSON, Format.CBOR)) {
            assertThat(formats.read(format, formats.write(format, question), question.getClass()))
                    .as(format.name())
                    .isEqualTo(question);
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void a_body_matches_its_generated_schema(Record event) throws Exception {
        if (event instanceof Printed) {
            return; // The generator does not read Jackson's annotations.
        }
        var schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(schemaOf(service(event.getClass()), event.getClass()));

        assertThat(schema.validate(RELEASED.readTree(write(service(event.getClass()), event))))
                .isEmpty();
    }

    private static JsonNode schemaOf(WarrenBuilder service, Class<?> event) throws Exception {
        return RELEASED.readTree(service.asyncApi())
                .at("/components/messages/" + EventBuilder.annotated(event).name() + "/payload");
    }

    @Test
    void the_schema_lists_the_zones_as_optional_where_they_can_occur() throws Exception {
        JsonNode departed = schemaOf(service(Departed.class), Departed.class);

        assertThat(departed.at("/properties/at/format").asText()).isEqualTo("date-time");
        assertThat(departed.at("/properties/$zones/type").asText()).isEqualTo("object");
        assertThat(departed.path("required").toString()).doesNotContain("$zones");
        assertThat(schemaOf(service(Routed.class), Routed.class).toString()).contains("$zones");
        assertThat(schemaOf(service(Delayed.class), Delayed.class).toString()).doesNotContain("$zones");
    }

    @Test
    void a_released_consumer_reads_a_zoned_time_as_any_type_of_time() throws Exception {
        record AsInstant(Instant at) {}
        record AsOffset(OffsetDateTime at) {}
        byte[] body = write(service(Departed.class), new Departed("LA1", LIMA));

        assertThat(body).asString(UTF_8).isEqualTo("""
                {"flight":"LA1","at":"2028-02-29T23:45:00-05:00","$zones":{"/at":"America/Lima"}}""");
        assertThat(RELEASED.readValue(body, Departed.class).at()).isEqualTo(LIMA);
        assertThat(RELEASED.readValue(body, AsInstant.class).at()).isEqualTo(LIMA.toInstant());
        assertThat(RELEASED.readValue(body, AsOffset.class).at()).isEqualTo(LIMA.toOffsetDateTime());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ",\"$zones\":{\"/at\":\"Mars/Olympus\"}",
                ",\"$zones\":{\"/at\":{\"a\":[1]}}",
                ",\"$zones\":[7]",
                ",\"$zones\":null"
            })
    void a_time_without_a_usable_zone_keeps_its_offset(String zones) {
        assertThat(read(Departed.class, "{\"flight\":\"LA1\",\"at\":\"2028-02-29T23:45:00-05:00\"" + zones + "}"))
                .isEqualTo(new Departed("LA1", LIMA.withFixedOffsetZone()));
    }

    @Test
    void an_absent_field_is_an_empty_optional() throws Exception {
        String body = "{\"flight\":\"LA1\"}";

        assertThat(read(Seated.class, body)).isEqualTo(noSeat());
        assertThat(new Formats(new JavaTimeModule()).read(Format.JSON, body.getBytes(UTF_8), Seated.class))
                .isEqualTo(noSeat());
    }

    @Test
    void an_untyped_fraction_is_still_a_double() {
        assertThat(read(Noted.class, "{\"flight\":\"LA1\",\"details\":{\"fare\":7.10}}"))
                .isEqualTo(new Noted("LA1", Map.of("fare", 7.1)));
    }

    @Test
    void a_mapper_of_the_application_is_used_unchanged() throws Exception {
        var service = service(Departed.class).json(RELEASED);
        var event = new Departed("LA1", LIMA);

        assertThat(write(service, event)).isEqualTo(RELEASED.writeValueAsBytes(event));
        assertThat(schemaOf(service, Departed.class).toString()).doesNotContain("$zones");
    }
}
