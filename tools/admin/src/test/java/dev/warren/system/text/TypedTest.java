package dev.warren.system.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.warren.fixtures.TestSeed;
import java.time.Instant;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

/** Ids and times are understood as people paste them, or refused with an example. */
@Tag("slow")
class TypedTest {

    private static final UUID ID = UUID.fromString("019df200-5000-73c0-a4ea-6bb657efb7f0");
    private static final Instant TIME = Instant.parse("2026-11-21T18:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "019DF200-5000-73C0-A4EA-6BB657EFB7F0",
                " 019df200-5000-73c0-a4ea-6bb657efb7f0\u00a0",
                "{019df200-5000-73c0-a4ea-6bb657efb7f0}",
                "\"019df200-5000-73c0-a4ea-6bb657efb7f0\",",
                "urn:uuid:019df200-5000-73c0-a4ea-6bb657efb7f0",
                "019df200500073c0a4ea6bb657efb7f0",
                "\ufeff019df200–5000–73c0–a4ea–6bb657efb7f0"
            })
    void an_id_is_the_same_id_however_it_is_written(String typed) {
        assertThat(Typed.id(typed)).isEqualTo(ID);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1-1-1-1-1",
                "019df200-5000-73c0-a4ea-6bb657efb7f",
                "019df200-5000-73c0-a4ea-6bb657efb7f0 x",
                "٠19df200-5000-73c0-a4ea-6bb657efb7f0"
            })
    void what_is_no_id_is_refused(String typed) {
        assertThatExceptionOfType(TypeConversionException.class)
                .isThrownBy(() -> Typed.id(typed))
                .withMessageContaining("'" + typed + "' is not a valid id");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-11-21T18:00:00Z",
                "2026-11-21t18:00z",
                " 2026-11-21 18:00:00.000Z ",
                "2026-11-21T19:00+01:00",
                "'2026-11-21 13:00:00-05:00'"
            })
    void a_time_is_the_same_time_however_it_is_written(String typed) {
        assertThat(Typed.time(typed)).isEqualTo(TIME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-11-21", "2026-11-21 18:00", "2026-11-21T18:00:00.5"})
    void a_time_that_could_be_several_is_refused(String typed) {
        assertThatExceptionOfType(TypeConversionException.class)
                .isThrownBy(() -> Typed.time(typed))
                .withMessageContaining("lacks a time zone");
    }

    @Test
    void whatever_is_typed_it_is_understood_or_refused() {
        var random = new Random(TestSeed.of(TypedTest.class));
        for (String right : new String[] {ID.toString(), TIME.toString()}) {
            for (int i = 0; i < 20_000; i++) {
                var typed = new StringBuilder(right);
                for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                    int at = random.nextInt(typed.length());
                    typed.replace(at, at + random.nextInt(2), Character.toString(random.nextInt(0x3000)));
                }
                try {
                    assertThat(Typed.id(typed.toString()).toString()).hasSameSizeAs(ID.toString());
                } catch (TypeConversionException e) {
                    assertThat(e).hasMessageContaining(typed.toString());
                }
                try {
                    assertThat(Typed.time(typed.toString())).isNotNull();
                } catch (TypeConversionException e) {
                    assertThat(e).hasMessageContaining(typed.toString());
                }
            }
        }
    }
}
