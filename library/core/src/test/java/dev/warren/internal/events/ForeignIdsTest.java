package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.LongStringHelper;
import dev.warren.internal.support.Routes;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

/** The alphabets are small, so that ids which differ in one awkward place are common. */
class ForeignIdsTest {
    private static final String TYPE = "parcel.sent.v1";

    @Property(tries = 200, seed = "5")
    void different_bytes_in_a_header_are_different_ids(@ForAll("bytes") Set<List<Byte>> ids, @ForAll boolean asText) {
        assertThat(ids.stream().map(id -> {
                    var bytes = new byte[id.size()];
                    for (int i = 0; i < bytes.length; i++) {
                        bytes[i] = id.get(i);
                    }
                    return ofHeader(asText ? LongStringHelper.asLongString(bytes) : bytes);
                }))
                .doesNotHaveDuplicates();
    }

    @Property(tries = 200, seed = "5")
    void different_texts_in_a_field_are_different_ids(@ForAll("texts") Set<String> ids, @ForAll boolean isLong) {
        String start = isLong ? "x".repeat(5_000) : "";
        assertThat(ids.stream()
                        .map(id -> id.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining()))
                        .map(escaped -> ofField('"' + start + escaped + '"')))
                .doesNotHaveDuplicates();
    }

    @Property(tries = 200, seed = "5")
    void neighbouring_numbers_of_any_size_are_different_ids(@ForAll long factor) {
        var number = BigInteger.valueOf(factor).pow(4);
        var next = number.add(BigInteger.ONE);
        assertThat(List.of(ofField("" + number), ofField("" + next), ofField(number + ".0"), ofField(next + ".0")))
                .doesNotHaveDuplicates();
    }

    @Property(tries = 200, seed = "5")
    void an_ordinary_id_is_the_same_in_every_release(@ForAll("ordinary") String id, @ForAll long number) {
        assertThat(List.of(ofHeader(id), ofHeader(id.getBytes(UTF_8)), ofField('"' + id + '"')))
                .containsOnly(UUID.nameUUIDFromBytes((TYPE + " " + id).getBytes(UTF_8)));
        assertThat(List.of(ofHeader(number), ofField("" + number)))
                .containsOnly(UUID.nameUUIDFromBytes((TYPE + " " + number).getBytes(UTF_8)));
    }

    @Test
    void uuids_are_compared_as_text() {
        var ids = List.of("a-1-1-1-1", "0000000a-0001-0001-0001-000000000001", "0000000A-0001-0001-0001-000000000001");
        assertThat(ids.stream().map(ForeignIdsTest::ofHeader)).doesNotHaveDuplicates();
    }

    @Test
    void a_value_that_does_not_tell_messages_apart_is_refused() {
        for (Object value : List.of("", " \t", new byte[0], true, List.of("a, b"), Map.of("a", "b"))) {
            assertThatExceptionOfType(UnreadableMessageException.class)
                    .isThrownBy(() -> ofHeader(value))
                    .withMessageContaining("header key");
        }
    }

    private static UUID ofHeader(Object value) {
        var properties = new BasicProperties.Builder().headers(Map.of("key", value));
        return new PlainMessage(properties.build(), new byte[0]).id(TYPE, new Routes.Id.Header("key"));
    }

    private static UUID ofField(String json) {
        byte[] body = ("{\"key\": " + json + "}").getBytes(UTF_8);
        return new PlainMessage(new BasicProperties(), body).id(TYPE, new Routes.Id.Field("/key"));
    }

    @Provide
    Arbitrary<Set<List<Byte>>> bytes() {
        var one = Arbitraries.of(0, 0x3F, 0x41, 0x61, 0x80, 0xBD, 0xBF, 0xC3, 0xEF, 0xFF)
                .map(Integer::byteValue);
        return one.list().ofMinSize(1).ofMaxSize(3).set().ofSize(30);
    }

    @Provide
    Arbitrary<Set<String>> texts() {
        var one = Arbitraries.of("\0", "?", "a", "A", "\uFFFD", "\uD800", "\uDC00", "\u00E9", "e\u0301");
        return one.list()
                .ofMinSize(1)
                .ofMaxSize(3)
                .map(it -> String.join("", it))
                .set()
                .ofSize(30);
    }

    @Provide
    Arbitrary<String> ordinary() {
        return Arbitraries.strings()
                .alpha()
                .numeric()
                .withChars("-_:/\u00E4\u4E16")
                .ofMinLength(1);
    }
}
