package dev.warren.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Formats.UnreadableBodyException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormatsTest {

    private final Formats formats = new Formats(new SimpleModule());

    /** Refuses as the contract's records do. */
    record Even(int number) {
        Even {
            if (number % 2 != 0) {
                throw new IllegalArgumentException("number must be even but was " + number);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "CBOR"})
    void what_is_written_is_read_again(Format format) throws Exception {
        assertThat(formats.read(format, formats.write(format, new Even(4)), Even.class))
                .isEqualTo(new Even(4));
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "CBOR"})
    void both_formats_refuse_the_same(Format format) {
        assertRefused(format, "{\"number\":\"4\"}", "does not match the expected type at $.number");
        assertRefused(format, "{\"number\":null}", "does not match the expected type at $.number");
        assertRefused(format, "[]", "does not match the expected type at $");
        assertRefused(format, "null", "is null");
        assertRefused(format, "{\"number\":3}", "has an invalid value at $: number must be even but was 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/json; charset=utf-8", "Application/JSON", "text/json", "application/a.b+json"})
    void every_json_content_type_is_json(String contentType) {
        assertThat(Format.of(contentType)).contains(Format.JSON);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"application/cloudevents+json", "application/vnd.masstransit+json", "text/json; charset=GBK"})
    void an_envelope_or_another_charset_is_not_read_as_json(String contentType) {
        assertThat(Format.of(contentType)).isEmpty();
    }

    private void assertRefused(Format format, String json, String reason) {
        assertThatThrownBy(() -> formats.read(format, in(format, json), Even.class))
                .isInstanceOf(UnreadableBodyException.class)
                .hasMessage(reason);
    }

    private static byte[] in(Format format, String json) throws IOException {
        return switch (format) {
            case JSON -> json.getBytes(StandardCharsets.UTF_8);
            default -> new CBORMapper().writeValueAsBytes(new JsonMapper().readTree(json));
        };
    }

    @Test
    void what_a_later_version_adds_is_passed_over() throws Exception {
        assertThat(formats.read(Format.JSON, "{\"number\":2,\"added\":1}".getBytes(), Even.class))
                .isEqualTo(new Even(2));
    }

    @Test
    void what_is_no_document_or_more_than_one_is_refused_without_quoting_it() {
        for (String secret : new String[] {"secret", "{\"number\":2} \"secret\"", "{\"number\":2,\"number\":2}", ""}) {
            assertThatThrownBy(() -> formats.read(Format.JSON, secret.getBytes(), Even.class))
                    .isInstanceOf(UnreadableBodyException.class)
                    .message()
                    .doesNotContain("secret")
                    .doesNotContain("dev.warren");
        }
    }

    @Test
    void a_body_nested_without_measure_is_refused() {
        assertThatThrownBy(
                        () -> formats.read(Format.JSON, "{\"a\":".repeat(10_000).getBytes(), Even.class))
                .isInstanceOf(UnreadableBodyException.class);
    }

    @Test
    void protobuf_without_its_module_says_what_to_add() {
        assertThat(Format.of("application/protobuf")).isEmpty();
        assertThatThrownBy(() -> formats.write(Format.PROTOBUF, "a.b.v1.question", new Even(4)))
                .hasMessageContaining("warren-protobuf");
    }
}
