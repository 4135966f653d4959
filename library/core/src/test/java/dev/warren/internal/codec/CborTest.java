package dev.warren.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.fixtures.TestSeed;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CborTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1903e8 | 1000",
                "3863 | -100",
                "1bffffffffffffffff | 18446744073709551615",
                "f93e00 | 1.5",
                "c48221196ab3 | 273.15",
                "62c3bc | \"ü\"",
                "a26161016162820203 | {\"a\":1,\"b\":[2,3]}",
                "7f657374726561646d696e67ff | \"streaming\""
            })
    void bytes_are_read_as_the_standard_means_them(String hex, String json) {
        assertThat(Cbor.decode(HexFormat.of().parseHex(hex))).asString(UTF_8).isEqualTo(json);
    }

    @Test
    void no_digit_is_lost() {
        byte[] json = "[0.1,12.50,0.12345678901234567890123,-9223372036854775808,null,true]".getBytes(UTF_8);
        assertThat(Cbor.decode(Cbor.encode(json))).isEqualTo(json);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a161",
                "8201",
                "bf",
                "ff",
                "4101",
                "f97e00",
                "f0",
                "a16161f0",
                "7a7fffffff",
                "61ff",
                "d901008263616263d81900"
            })
    void what_is_broken_or_no_value_of_json_is_refused(String hex) {
        assertThatThrownBy(() -> Cbor.decode(HexFormat.of().parseHex(hex)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void any_bytes_are_read_or_refused_in_our_words() {
        var random = new Random(TestSeed.of(CborTest.class));
        for (int i = 0; i < 20_000; i++) {
            byte[] body = new byte[random.nextInt(12)];
            random.nextBytes(body);
            try {
                Cbor.decode(body);
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).startsWith("the body ");
            }
        }
    }

    @Test
    void an_encoding_that_is_not_there_is_refused_with_those_that_are() {
        assertThatThrownBy(() -> Encodings.named("protobuf"))
                .hasMessageContaining("must be json or cbor but was protobuf");
        assertThat(Encodings.of("APPLICATION/CBOR; a=b")).isPresent();
    }
}
