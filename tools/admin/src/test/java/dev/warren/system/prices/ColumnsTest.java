package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnsTest {
    private static final Price JAM = new Price("JAM", Money.parse("EUR 4.00"), null, null);

    private final List<String> notes = new ArrayList<>();

    @TempDir
    private Path folder;

    private List<Price> read(String text, String... ignored) throws IOException {
        return new PriceFile(ZoneOffset.UTC, List.of(ignored), NamedColumns.NONE, null, null, UTF_8, notes::add)
                .read(Files.writeString(folder.resolve("prices.csv"), text))
                .prices();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Item No.;Currency code;List price;Effective date;Expires on",
                "product_code;ccy;Price (EUR);start_time;endsAt",
                "Artikel-Nr.;Währung;Preis;von;bis",
                "Référence;Devise;Prix TTC;Date de début;Date de fin",
                "SKU;Moneda;Precio;Válido desde;Válido hasta"
            })
    void common_headings_are_recognized_and_reported(String header) throws IOException {
        assertThat(read(header + "\nJAM;EUR;4;2033-05-01;2033-05-02"))
                .containsExactly(new Price(
                        "JAM",
                        JAM.price(),
                        Instant.parse("2033-05-01T00:00:00Z"),
                        Instant.parse("2033-05-03T00:00:00Z")));
        assertThat(notes).contains("Reading column \"%s\" as until.".formatted(header.split(";")[4]));
    }

    @Test
    void the_heading_of_the_amounts_can_name_the_currency() throws IOException {
        assertThat(read("SKU,Price in EUR\nJAM,4")).containsExactly(JAM);
        assertThatThrownBy(() -> read("SKU,Price (€),Currency\nJAM,4,USD"))
                .hasMessageContaining("line 2: currency must be EUR");
    }

    @Test
    void every_ignored_column_is_named_and_a_standard_heading_wins_over_a_synonym() throws IOException {
        assertThat(
                        read(
                                "Spring list\nItem code;sku;currency;amount;Stock;;Name;Empty\nJ-1;JAM;EUR;4;12;x;Marmalade 450 g"))
                .containsExactly(JAM.with("Marmalade 450 g", null));
        assertThat(notes)
                .containsExactly(
                        "Passed over line 1, which is above the header: \"Spring list\".",
                        "Ignored columns: \"Item code\", \"Stock\", \"#6\", \"Empty\".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Voimassa   | 2033-05-01           | dates
            Voimassa   | 2033-05-01T10:00:00Z | dates
            Voimassa   | 1.5.33               | dates
            Voimassa   | 1. Mai 2033          | dates
            Voimassa   | May 1, 2033          | dates
            Voimassa   | 20330501             | dates
            Voimassa   | 48700                | dates
            Note       | only on 5/1/2033     | dates
            Tarjous    | 3,50                 | prices
            Tarjous    | 3 €                  | prices
            Tarjous    | JPY 300              | prices
            Sale price | 3                    | prices
            """)
    void a_column_that_looks_like_dates_or_prices_is_ignored_only_if_the_user_confirms(
            String heading, String value, String kind) throws IOException {
        String file = "sku;currency;amount;%s\nJAM;EUR;4;\nTEA;EUR;5;%s".formatted(heading, value);

        assertThatThrownBy(() -> read(file, "Another"))
                .hasMessageContaining("looks like %s (line 3: \"%s\")".formatted(kind, value))
                .hasMessageContaining("--ignore-column '%s'".formatted(heading));
        assertThat(read(file, heading)).contains(JAM);
    }

    @Test
    void a_weight_is_no_price_unless_it_has_a_currency() throws IOException {
        assertThat(read("sku;currency;amount;Weight (kg);Stock\nJAM;EUR;4;0,45;45000"))
                .containsExactly(JAM);
        assertThatThrownBy(() -> read("sku;currency;amount;Weight\nJAM;EUR;4;3 €"))
                .hasMessageContaining("looks like prices");
    }

    @Test
    void headings_notes_and_repeated_headers_are_reported_and_passed_over() throws IOException {
        assertThat(
                        read(
                                "sku;currency;amount;Name\nSpreads\nsku;currency;amount\nJAM;EUR;4\n;;;Valid in 2033, from 4.90 EUR"))
                .containsExactly(JAM);
        assertThat(notes)
                .filteredOn(it -> it.startsWith("Passed over"))
                .hasSize(3)
                .contains("Passed over line 2, which has no price: \"Spreads\".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TEA;EUR;", "TEA;;;Green tea", ";;4,50", "4711", "TEA,EUR,5"})
    void a_row_that_may_be_a_price_is_not_passed_over(String row) {
        assertThatThrownBy(() -> read("sku;currency;amount;Name\nJAM;EUR;4\n" + row))
                .hasMessageContaining("line 3");
    }

    @Test
    void a_column_without_a_heading_needs_confirmation_too() throws IOException {
        String file = "sku;currency;amount;\nJAM;EUR;4;2033-05-01";

        assertThatThrownBy(() -> read(file)).hasMessageContaining("--ignore-column '#4'");
        assertThat(read(file, "#4")).containsExactly(JAM);
    }

    @Test
    void the_user_chooses_between_columns_with_the_same_meaning() throws IOException {
        String file = "sku,currency,Amount,Price\nJAM,EUR,100,4";

        assertThatThrownBy(() -> read(file)).hasMessageContaining("more than one column for amount");
        assertThat(read(file, "amount")).containsExactly(JAM);
        assertThatThrownBy(() -> read(file, "amount", "price")).hasMessageContaining("a column for amount is required");
    }
}
