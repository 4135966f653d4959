package dev.warren.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.EventClassCheck;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.codec.MessageSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.json.JsonMapper;

class BothJacksonsCodecTest {
    private final CheckedCodec codec = new BothJacksonsCodec(true);
    private final CheckedCodec released = new Jackson2Codec(Jackson2Codec.defaultMapper());

    @JsonNaming(SnakeCaseStrategy.class)
    record Line(String itemName, long amountCents) {}

    record Paid(String orderId, List<Line> lines) {}

    record Plain(String zebra, Duration apple, ZonedDateTime at) {}

    record Mixed(
            Line line,

            @com.fasterxml.jackson.databind.annotation.JsonDeserialize(as = String.class)
            Object note) {}

    private static final Paid PAID = new Paid("A1", List.of(new Line("pen", 4200)));

    @Test
    void annotations_of_jackson_3_apply_at_any_depth() throws IOException {
        byte[] json = codec.write(PAID);

        assertThat(json).asString(UTF_8).contains("\"amount_cents\":4200");
        assertThat(codec.read(json, Paid.class)).isEqualTo(PAID);
        assertThat(codec.read("{\"item_name\":\"pen\",\"new\":1}".getBytes(UTF_8), Line.class))
                .isEqualTo(new Line("pen", 0));
    }

    @Test
    void a_message_that_was_written_without_the_annotations_keeps_its_values() throws IOException {
        assertThat(codec.read(released.write(PAID), Paid.class)).isEqualTo(PAID);
    }

    enum Cabin {
        FIRST;

        @Override
        public String toString() {
            return "First class";
        }
    }

    static final class Ticket {
        private final String qRCode;
        private final Cabin cabin;

        public Ticket(String qRCode, Cabin cabin) {
            this.qRCode = qRCode;
            this.cabin = cabin;
        }

        public String getQRCode() {
            return qRCode;
        }

        public Cabin getCabin() {
            return cabin;
        }
    }

    record Boarded(List<Ticket> tickets, ZonedDateTime at) {}

    @Test
    void an_immutable_class_keeps_its_messages_and_its_values() throws IOException {
        var sent = new Boarded(
                List.of(new Ticket("q", Cabin.FIRST)), ZonedDateTime.parse("2027-01-01T08:00+09:00[Asia/Tokyo]"));

        assertThat(codec.write(sent)).isEqualTo(released.write(sent));
        assertThat(codec.read(released.write(sent), Boarded.class))
                .usingRecursiveComparison()
                .isEqualTo(sent);
    }

    @Test
    void an_immutable_class_still_reads_what_jackson_3_wrote() throws IOException {
        var sent = new Ticket("q", Cabin.FIRST);

        assertThat(codec.read(new JsonMapper().writeValueAsBytes(sent), Ticket.class))
                .usingRecursiveComparison()
                .isEqualTo(sent);
    }

    @JsonNaming(SnakeCaseStrategy.class)
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Tolerant(long amountCents) {}

    @Test
    void jackson_3_refuses_a_value_under_another_spelling() {
        assertThatThrownBy(() -> codec.read("{\"lines\":[{\"Item-Name\":\"pen\"}]}".getBytes(UTF_8), Paid.class))
                .hasMessageContainingAll("\"Item-Name\"", "\"item_name\" of Line");
        assertThatThrownBy(() -> codec.read("{\"AMOUNT_CENTS\":1}".getBytes(UTF_8), Tolerant.class))
                .hasMessageContaining("\"amount_cents\" of Tolerant");
    }

    @Test
    void the_messages_of_other_classes_do_not_change() throws IOException {
        var plain = new Plain("z", Duration.ofSeconds(90), ZonedDateTime.parse("2027-01-01T08:00+09:00[Asia/Tokyo]"));

        assertThat(codec.write(plain)).isEqualTo(released.write(plain));
    }

    @Test
    void annotations_that_the_mapper_would_ignore_are_refused() {
        assertThatThrownBy(() -> EventClassCheck.consumed(released, Paid.class, Paid.class))
                .hasMessageContainingAll("Paid", "@JsonNaming in Line", "Jackson 3", "codec(");
        assertThatThrownBy(() -> EventClassCheck.consumed(codec, Mixed.class, Mixed.class))
                .hasMessageContaining("@JsonDeserialize in Mixed");
    }

    record Counted(
            int total,
            @JsonIgnore int hash,
            long[] sizes,
            OptionalInt seats,
            Stock stock,
            Map<String, Object> extras,
            Instant at,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            LocalDate day,
            Number number,
            Byte level) {}

    static class Stock {
        public int units;
        public int packs = 1;

        @JsonIgnore
        private int hash;
    }

    private static Object readWithJackson3(String json) {
        return readWithJackson3(json, Counted.class);
    }

    private static Object readWithJackson3(String json, Class<?> type) {
        return new MessageSource(true, true, false, Set.of()).during(() -> {
            try {
                return Jackson3Codec.byDefault().read(json.replace('\'', '"').getBytes(UTF_8), type);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'total':19.99}                                   | "total" of Counted would lose digits
            {'total':1,'sizes':[0.5]}                         | "sizes" of Counted would lose digits
            {'total':1,'seats':2.5}                           | "seats" of Counted would lose digits
            {'total':1,'at':1700000000000}                    | "at" of Counted is a number in an unknown unit
            {'total':1,'offset':'1700000000000'}              | "offset" of Counted is a number in an unknown unit
            {'total':1,'zoned':1700000000000}                 | "zoned" of Counted is a number in an unknown unit
            {'total':1,'day':'2027-01-01T00:30:00'}           | "day" of Counted would lose its time
            {'total':1,'level':200}                           | "level" of Counted is above 127
            {'total':null}                                    | "total" of Counted is null
            {'sum':1}                                         | "total" of Counted is missing
            {'total':1,'stock':{}}                            | "units" of Stock is missing
            """)
    void jackson_3_refuses_a_value_that_would_change(String json, String reason) {
        assertThatThrownBy(() -> readWithJackson3(json)).hasMessageContaining(reason);
    }

    @Test
    void jackson_3_reads_a_value_that_fits() {
        assertThat(readWithJackson3("{'total':20.0,'stock':{'units':0},'extras':{'a':0.1}}"))
                .hasFieldOrPropertyWithValue("total", 20);
        assertThat(readWithJackson3("{'total':1,'at':1700000000.123456789,'day':'2027-01-01T00:00','level':-56}"))
                .hasFieldOrPropertyWithValue("at", Instant.ofEpochSecond(1700000000, 123456789));
    }

    @Test
    void jackson_3_keeps_the_digits_of_a_decimal_without_a_declared_type() {
        var exact = new BigDecimal("12345678901234567.89");

        assertThat(readWithJackson3("{'total':1,'number':%1$s,'extras':{'a':[%1$s]}}".formatted(exact)))
                .hasFieldOrPropertyWithValue("number", exact)
                .hasFieldOrPropertyWithValue("extras", Map.of("a", List.of(exact)));
    }

    enum Meal {
        VEGAN,
        @JsonEnumDefaultValue
        OTHER;

        @Override
        public String toString() {
            return "Meal " + ordinal();
        }
    }

    record Served(List<Meal> meals) {}

    @Test
    void jackson_3_reads_only_an_unknown_constant_as_the_default() {
        Object read = readWithJackson3("{'meals':['VEGAN','Meal 0','RAW']}", Served.class);

        assertThat(read).isEqualTo(new Served(List.of(Meal.VEGAN, Meal.VEGAN, Meal.OTHER)));
    }

    static class Fluent {
        public String id;
        private int units;

        int units() {
            return units;
        }
    }

    @Test
    void a_field_that_jackson_3_does_not_see_is_refused() {
        EventClassCheck.requireContent(Jackson3Codec.byDefault(), Counted.class);

        assertThatThrownBy(() -> EventClassCheck.requireContent(Jackson3Codec.byDefault(), Fluent.class))
                .hasMessageContaining("[units] of Fluent");
    }
}
