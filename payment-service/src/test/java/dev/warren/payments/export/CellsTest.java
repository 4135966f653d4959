package dev.warren.payments.export;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CellsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=A1",
                "+A1",
                "-A1",
                "@A1",
                " =A1",
                "'A1",
                "007",
                "1E5",
                "2026-0001",
                "12/3",
                "DEC-1",
                "true",
                "1234567890123456"
            })
    void a_text_that_a_spreadsheet_would_convert_gets_an_apostrophe(String text) {
        assertThat(Cells.text(text)).isEqualTo("'" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart-7", "1001", "#1001", "a; b", "pi_3Nx", "019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071"})
    void any_other_text_is_unchanged(String text) {
        assertThat(Cells.text(text)).isEqualTo(text);
    }

    @Test
    void a_formula_after_another_separator_gets_an_apostrophe() {
        assertThat(Cells.text("a;=B1| \"+B2")).isEqualTo("a;'=B1|' \"+B2");
    }
}
