package dev.warren;

import static dev.warren.TillMessages.TYPE;
import static dev.warren.TillMessages.bytes;
import static dev.warren.TillMessages.published;
import static dev.warren.TillMessages.read;
import static dev.warren.TillMessages.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonFormat.Feature;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.OptBoolean;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.warren.TillMessages.Charged;
import dev.warren.TillMessages.Method;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.starter.DisabledService;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The publisher and the consumer of an event each have their own class. */
class ChangedValuesTest {
    @Event(TYPE)
    record Sent(String order, BigDecimal amount) {}

    @Event(TYPE)
    record Many(
            String order,
            boolean isPaid,
            Integer count,
            double rate,
            int[] sizes,
            List<Line> lines,
            Bean bean,
            Method method,
            Map<String, Object> extras,
            JsonNode tree,
            ObjectNode object,
            OptionalInt seats,
            Duration pause,
            Instant at,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            LocalDate day,
            Number number,
            Byte level) {}

    record Line(
            @JsonAlias("count") int quantity,
            @JsonSetter(nulls = Nulls.AS_EMPTY) int added,
            @JsonIgnore int hash) {}

    static class Bean {
        public int quantity;
        public int packs = 1;
        public Long serial;
        public Line line;

        @JsonUnwrapped
        public Size size;
    }

    static class Size {
        public int width;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'rate':0,'count':19.99                                   | "count" of Many would lose digits
            'rate':0,'sizes':[1,2.5]                                 | "sizes" of Many would lose digits
            'rate':0,'bean':{'serial':100000000000000010.0}          | "serial" of Bean would lose digits
            'rate':'12345678901234567.89'                            | "rate" of Many would lose digits
            'rate':0,'seats':2.5                                     | "seats" of Many would lose digits
            'rate':1e999                                             | "rate" of Many would lose digits
            'rate':9007199254740993                                  | "rate" of Many would lose digits
            'rate':0,'method':{'fee':0.5,'kind':'card'}              | "fee" of Card would lose digits
            'rate':0,'at':1700000000000                              | "at" of Many is a number in an unknown unit
            'rate':0,'offset':'1700000000000'                        | "offset" of Many is a number in an unknown unit
            'rate':0,'zoned':1700000000000                           | "zoned" of Many is a number in an unknown unit
            'rate':0,'day':'2027-01-01T00:30:00'                     | "day" of Many would lose its time
            'rate':0,'offset':1700000000                             | "offset" of Many is a number in an unknown unit
            'rate':0,'pause':90                                      | "pause" of Many is a number in an unknown unit
            'rate':0,'day':20270304                                  | "day" of Many is a number in an unknown unit
            'rate':0,'zoned':''                                      | "zoned" of Many is an empty string
            'rate':0,'isPaid':2                                      | "isPaid" of Many is a number
            'rate':0,'level':200                                     | "level" of Many is above 127
            'rate':null                                              | "rate" of Many is null
            'rate':''                                                | "rate" of Many is null
            'rate':0,'isPaid':null                                   | "isPaid" of Many is null
            'rate':0,'sizes':[null]                                  | "sizes" of Many is null
            'rate':0,'bean':{'quantity':null,'width':1}              | "quantity" of Bean is null
            'ratio':2                                                | "rate" of Many is missing
            'rate':0,'lines':[{'quantity':1},{'qty':2}]              | "quantity" of Line is missing
            'rate':0,'bean':{'line':{'quantity':1},'width':1}        | "quantity" of Bean is missing
            'rate':0,'bean':{'quantity':1}                           | "width" of Size is missing
            'rate':0,'method':{'kind':'card'}                        | "fee" of Card is missing
            'rate':0,'paid':true                                     | "isPaid" of Many would stay empty
            """)
    void a_value_that_would_change_is_refused_unless_an_earlier_release_published_it(String fields, String reason) {
        byte[] body = bytes("{'order':'A'," + fields + "}");
        var earlier = new HashMap<>(published().getHeaders());
        earlier.remove(MessageSource.HEADER);

        assertThatThrownBy(() -> read(Many.class, published(), body))
                .isInstanceOf(UnreadableMessageException.class)
                .hasMessageContaining(reason);
        assertThat(read(Many.class, published().builder().headers(earlier).build(), body))
                .isInstanceOf(Many.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'rate':'19.99'",
                "'rate':'-Infinity'",
                "'rate':0,'at':1700000000.123456789,'offset':0.0,'day':'2027-01-01T00:00:00.000Z','level':-56",
                "'rate':0,'at':31556889864403199.999999999,'day':[2027,1,1],'number':19.99",
                "'rate':0,'added':{'rate':null}",
                "'rate':0.10000000000000001,'count':20.00,'sizes':[1e2]",
                "'rate':19.990000000000000000,'count':null,'pause':90.000000000",
                "'rate':0,'extras':{'a':0.30000000000000004,'b':12345678901234567890,'c':null},'tree':[0.1,'']",
                "'rate':0,'lines':[{'count':1},{'quantity':0,'added':null}]",
                "'rate':0,'bean':{'quantity':0,'width':0}"
            })
    void a_value_that_fits_is_read_and_an_optional_field_may_be_missing(String fields) {
        assertThat(read(Many.class, published(), bytes("{'order':'A'," + fields + "}")))
                .isInstanceOf(Many.class);
    }

    @Test
    void a_decimal_without_a_declared_type_keeps_its_digits() {
        var exact = new BigDecimal("12345678901234567.89");
        String fields = "'number':%1$s,'tree':[%1$s],'object':{'b':%1$s},'extras':{'a':[%1$s],'b':19.90,'c':19.9}";

        var read =
                (Many) read(Many.class, published(), bytes("{'order':'A','rate':0," + fields.formatted(exact) + "}"));

        assertThat(read.number()).isEqualTo(exact);
        assertThat(read.tree().get(0).decimalValue()).isEqualTo(exact);
        assertThat(read.object().get("b").decimalValue()).isEqualTo(exact);
        assertThat(read.extras()).isEqualTo(Map.of("a", List.of(exact), "b", new BigDecimal("19.90"), "c", 19.9));
    }

    enum Parcel {
        SMALL,
        LARGE,
        @JsonEnumDefaultValue
        UNKNOWN
    }

    enum Code {
        FIRST,
        SECOND;

        @JsonValue
        int code() {
            return this == FIRST ? 1 : 0;
        }
    }

    @Event(TYPE)
    record Declared(
            String order,
            Parcel size,
            Code code,
            @JsonFormat(shape = Shape.NUMBER) Parcel position,
            @JsonFormat(shape = Shape.NUMBER) boolean gift,
            @JsonFormat(shape = Shape.NUMBER) Instant seconds,

            @JsonFormat(without = Feature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
            Instant millis,

            @JsonFormat(pattern = "MINUTES") Duration pause,
            @JsonFormat(lenient = OptBoolean.TRUE) Integer count) {}

    @Test
    void an_annotation_gives_a_form_its_meaning() {
        byte[] body = bytes("""
                {'order':'A','size':'HUGE','code':1,'position':1,'gift':1,'seconds':7,'millis':7,'pause':7,'count':''}""");

        assertThat(read(Declared.class, published(), body))
                .isEqualTo(new Declared(
                        "A",
                        Parcel.UNKNOWN,
                        Code.FIRST,
                        Parcel.LARGE,
                        true,
                        Instant.ofEpochSecond(7),
                        Instant.ofEpochMilli(7),
                        Duration.ofMinutes(7),
                        null));
        assertThatThrownBy(() -> read(Declared.class, published(), bytes("{'order':'A','size':1}")))
                .hasMessageContaining("position of a constant");
    }

    @Event(TYPE)
    record Keyed(
            String order,
            List<Map<Integer, String>> months,
            Map<Parcel, Integer> sizes,
            Map<Byte, Integer> levels,
            Map<Double, Integer> rates,
            Map<UUID, Integer> ids,
            Map<Date, Integer> days) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'months':[{'01':'a','1':'b'}]       | two keys of a map
            'sizes':{'HUGE':1,'TINY':2}         | two keys of a map
            'levels':{'200':1}                  | type Byte does not write
            'rates':{'12345678901234567.89':1}  | type Double does not write
            'ids':{'1-2-3-4-5':1}               | type UUID does not write
            'days':{'2027-03-04T10:15:30':1}    | type Date does not write
            """)
    void a_key_that_would_change_or_replace_another_is_refused(String fields, String reason) {
        assertThatThrownBy(() -> read(Keyed.class, published(), bytes("{'order':'A'," + fields + "}")))
                .isInstanceOf(UnreadableMessageException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void different_maps_may_spell_a_key_differently() {
        byte[] body = bytes("{'order':'A','months':[{'01':'a'},{'1':'b'}],'sizes':{'SMALL':1,'HUGE':2}}");

        assertThat(read(Keyed.class, published(), body))
                .hasFieldOrPropertyWithValue("months", List.of(Map.of(1, "a"), Map.of(1, "b")))
                .hasFieldOrPropertyWithValue("sizes", Map.of(Parcel.SMALL, 1, Parcel.UNKNOWN, 2));
    }

    @Event(TYPE)
    record Times(String order, Instant at, Date date, LocalDateTime local, Duration pause) {}

    @Test
    void the_numbers_and_arrays_that_jackson_writes_for_times_are_read() throws IOException {
        var at = Instant.parse("2027-03-04T10:15:30.123Z");
        var sent = new Times("A", at, Date.from(at), LocalDateTime.of(2027, 3, 4, 10, 15), Duration.ofMillis(1));
        byte[] body = new ObjectMapper().findAndRegisterModules().writeValueAsBytes(sent);

        assertThat(read(Times.class, published(), body)).isEqualTo(sent);
        assertThat(read(Times.class, published(), bytes("{'order':'A','date':253402214400000}")))
                .hasFieldOrPropertyWithValue("date", Date.from(Instant.parse("9999-12-31T00:00:00Z")));
    }

    @Test
    void a_duration_is_read_from_the_double_that_protobuf_makes_of_it() {
        var contract = Warren.service("ledger").consumes(Times.class).contract();
        var protobuf = published().builder().contentType("application/protobuf").build();
        byte[] body = bytes("{'order':'A','pause':90.5}");

        Object received = MessageSource.of(protobuf, /* isPlain= */ false).during(() -> contract.read(TYPE, body));

        assertThat(received).hasFieldOrPropertyWithValue("pause", Duration.ofMillis(90_500));
        assertThatThrownBy(() -> read(Times.class, published(), body)).hasMessageContaining("unknown unit");
    }

    @Test
    void the_reason_says_how_to_add_a_field() {
        assertThatThrownBy(() -> read(Charged.class, published(), bytes("{'order':'A'}")))
                .hasMessageContainingAll("@JsonAlias", "already in use, declare it as Long");
    }

    @Test
    void cbor_is_checked_like_json() {
        var whole = write(Warren.service("till"), new Sent("A", new BigDecimal("20.00")), "cbor");
        var fraction = write(Warren.service("till"), new Sent("A", new BigDecimal("19.99")), "cbor");

        assertThat(read(Charged.class, whole)).isEqualTo(new Charged("A", 20));
        assertThatThrownBy(() -> read(Charged.class, fraction)).hasMessageContaining("would lose digits");
    }

    @Test
    void a_mapper_that_reads_milliseconds_keeps_its_times_and_its_long_decimals() {
        var mapper = Jackson2Codec.defaultMapper()
                .disable(DeserializationFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
        var consumer = Warren.service("ledger").json(mapper).on(Many.class, (it, transaction) -> {});
        byte[] body = bytes("{'order':'A','rate':0,'at':1700000000000,'number':12345678901234567.89}");

        assertThat(new EventMessages<>(consumer.participant(), consumer.contract())
                        .read(published(), body)
                        .event())
                .hasFieldOrPropertyWithValue("at", Instant.ofEpochMilli(1700000000000L))
                .hasFieldOrPropertyWithValue("number", new BigDecimal("12345678901234567.89"));
    }

    @Test
    void a_duration_of_serde_is_not_read_as_seconds() {
        var serde = Headers.with(published(), "warren-json", "serde");

        assertThatThrownBy(() -> read(Many.class, serde, bytes("{'order':'A','rate':0,'pause':90000000000}")))
                .hasMessageContaining("nanoseconds");
    }

    @Test
    void the_data_of_a_saga_gets_zero_for_an_added_field() throws IOException {
        assertThat(new Description("ledger").codec.read(bytes("{'order':'A'}"), Charged.class))
                .isEqualTo(new Charged("A", 0));
    }

    @Event(TYPE)
    record Rounded(
            String order,
            @JsonSerialize(converter = InEuros.class) long cents) {}

    static class InEuros extends StdConverter<Long, BigDecimal> {
        @Override
        public BigDecimal convert(Long cents) {
            return BigDecimal.valueOf(cents, 2);
        }
    }

    @Test
    void a_test_without_a_broker_fails_where_production_would_park() {
        var service = new DisabledService(Warren.service("ledger").on(Rounded.class, (it, transaction) -> {}));

        assertThatThrownBy(() -> service.transmit(new Rounded("A", 1999))).hasMessageContaining("would lose digits");
    }

    @Test
    void a_reply_does_not_lose_its_fraction() {
        var formats = new Formats(new SimpleModule());

        assertThatThrownBy(() -> formats.read(Format.JSON, bytes("{'order':'A','amount':19.99}"), Charged.class))
                .isInstanceOf(Formats.UnreadableBodyException.class);
    }
}
