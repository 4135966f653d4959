package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortablePatternsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[^\\p{Cc}\\p{Cs}]",
                "[^\\p{Cc}\\p{Cs}\\p{Z}@<>]",
                "[\\p{L}\\p{M}\\p{N}]",
                "[\\p{L}\\p{M}\\p{N}-]"
            })
    void a_replacement_accepts_every_character_of_the_original_and_no_other_of_ascii(String characters) {
        var original = Pattern.compile(characters).asMatchPredicate();
        var portable = Pattern.compile(PortablePatterns.of(characters)).asMatchPredicate();

        assertThat(IntStream.rangeClosed(0, Character.MAX_CODE_POINT).filter(codePoint -> {
                    String text = Character.toString(codePoint);
                    return original.test(text) ? !portable.test(text) : codePoint < 128 && portable.test(text);
                }))
                .isEmpty();
    }

    @Test
    void a_property_without_a_replacement_stops_the_generator() {
        assertThatThrownBy(() -> PortablePatterns.of("\\p{Lu}+")).hasMessageContaining("Add a replacement");
    }
}
