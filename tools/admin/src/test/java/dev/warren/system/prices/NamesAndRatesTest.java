package dev.warren.system.prices;

import static dev.warren.system.prices.RawWorkbook.Value.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ExactRate;
import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamesAndRatesTest extends PriceFileFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tax_rate        | 19%     | 0.19
            Tax rate        | 8,875 % | 0.08875
            VAT rate (%)    | 5.5     | 0.055
            MwSt-Satz       | 7,00%   | 0.07
            Steuersatz in % | 0       | 0
            tax_rate        | 19      | 0.19
            tax_rate        | 0       | 0
            Steuersatz      | 19,0    | 0.19
            Taux de TVA     | 2,1     | 0.021
            Sales tax rate  | 8.875   | 0.08875
            taxPercent      | 3       | 0.03
            VAT %           | 19      | 0.19
            MwSt. (%)       | 19 %    | 0.19
            USt.            | 19%     | 0.19
            """)
    void a_percentage_under_a_clear_heading_is_read_exactly(String heading, String cell, String rate)
            throws IOException {
        assertThat(readOne(heading, cell).taxRate()).hasToString(rate);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VAT          | 19      | 0.19
            Tax          | 1,90    | 0.019
            MwSt         | 0       | 0
            VAT 19%      | 1.58    | 0.0158
            Tax rate (€) | 5       | 0.05
            VAT rate     | 2       | 0.02
            VAT rate DE  | 19      | 0.19
            Net VAT rate | 19      | 0.19
            Steuerklasse | 7       | 0.07
            tax_class    | 19%     | 0.19
            Rate         | 19 %    | 0.19
            НДС          | 20%     | 0.2
            """)
    void a_column_that_may_hold_rates_is_refused_until_the_user_names_or_ignores_it(
            String heading, String cell, String rate) throws IOException {
        assertThatThrownBy(() -> readOne(heading, cell))
                .hasMessageContainingAll(
                        "looks like tax rates (line 2: \"%s\")".formatted(cell),
                        "--tax-column '%s'".formatted(heading),
                        "--ignore-column '%s'".formatted(heading));

        named = new NamedColumns(null, null, null, heading);
        assertThat(readOne(heading, cell).taxRate()).hasToString(rate);

        named = NamedColumns.NONE;
        ignored.add(heading);
        assertThat(readOne(heading, cell).taxRate()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tax_rate | 0.19     | can mean 19% or 0.19%
            VAT %    | 0,07     | can mean 7% or 0.07%
            VAT rate | reduced  | --ignore-column
            VAT rate | 1900     | --ignore-column
            VAT      | 100%     | below 100
            VAT      | -7%      | --ignore-column
            VAT      | 8.87501% | four decimals
            VAT %    | 1,90 €   | --ignore-column
            """)
    void a_column_of_rates_must_hold_percentages(String heading, String cell, String remedy) {
        assertThatThrownBy(() -> readOne(heading, cell)).hasMessageContainingAll("line 2: tax_rate must", cell, remedy);
    }

    @Test
    void other_columns_about_tax_do_not_stop_the_import() throws IOException {
        assertThat(readOne("Tax;Tax class;Cocoa", "yes;reduced-rate;70%").taxRate())
                .isNull();
        assertThat(readOne("VAT;VAT %;Tax code", "1,90;19;1").taxRate()).hasToString("0.19");

        named = new NamedColumns(null, "price");
        assertThat(readOne("Price excl. VAT;VAT amount", "8,40;1,60").taxRate()).isNull();
    }

    @Test
    void a_rate_can_follow_a_whole_amount_but_its_decimal_comma_needs_quotes() throws IOException {
        read("sku,Price (€),Steuersatz,name\nTEA,10,7,Tea");
        assertThat(contents.prices()).containsExactly(price("TEA", "10.00", "Tea", "0.07"));

        assertThatThrownBy(() -> read("sku,Price (€),tax_rate,name\nTEA,9.90,5,5,"))
                .hasMessageContainingAll("line 2: \"5,5\"", "in quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Plate", "\"Plate\"", "12\" plate"})
    void a_quotation_mark_that_is_not_closed_is_refused_with_its_line(String laterName) {
        String file = "Prices\nsku,Price (€),name\nTEA,9.90,\"Green\ntea\"\nMUG,12.50,\"Big mug\nPLATE,9.90,%s\n";

        assertThatThrownBy(() -> read(file.formatted(laterName)))
                .hasMessageContaining("line 5 has a cell that begins with a quotation mark");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sku,Price (€),name\nMUG,12.50,\"Big mug\nPAN,9.90,Pan 12\"\n",
                "sku,name,Price (€)\nMUG,\"Big mug,12.50\nPAN,Pan 12\",\"9,90\"\n",
                "sku;price;note\nMUG;12,50 €;\"Big\nPAN;9,90 €;12\"\n",
                "sku,Price (€),name\n\"Kitchen\nPAN,9.90,Pan 12\"\nTEA,5.00,Tea\n",
                "Prices\nsku,Price (€),\"note\nPAN,9.90,12\"\nTEA,5.00,\n"
            })
    void an_inch_mark_that_closes_an_open_quotation_mark_hides_no_price(String file) {
        assertThatThrownBy(() -> read(file))
                .hasMessageContaining("line 2 has a quotation mark that is not closed until line 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sku,Price (€),note\nTEA,9.90,\"Green tea\nLoose, 250 g\nOrganic, 100%\"\n",
                "sku,note,Price (€)\nTEA,\"Green tea\nloose, organic\",9.90\n",
                "sku,Price (€),\"Our\nnote\"\nTEA,9.90,Green tea\n"
            })
    void a_text_can_have_several_lines(String file) throws IOException {
        assertThat(read(file)).containsExactly("TEA at EUR 9.90");
    }

    @Test
    void named_columns_are_read_and_must_exist() throws IOException {
        named = new NamedColumns(null, null, "Titre", "TVA");

        read("sku;Price (€);Name;Titre;TVA\nTEA;10;x;Thé vert;5,5 %");
        assertThat(contents.prices()).containsExactly(price("TEA", "10.00", "Thé vert", "0.055"));
        assertThatThrownBy(() -> readOne("Titre", "Thé")).hasMessageContaining("no column \"TVA\"");
    }

    @ParameterizedTest
    @CsvSource({"0.08875, 0.00%", "0.08875, 0%", "8.875, 0.0\\%", "8.875, 0.0"})
    void a_rate_that_a_workbook_shows_rounded_stays_exact(double stored, String format) throws IOException {
        read(new RawWorkbook().row("SKU", "Price (€)", "Tax rate %").row("TEA", 10, number(stored, format)));

        assertThat(contents.prices().getFirst().taxRate()).hasToString("0.08875");
    }

    @Test
    void a_number_in_a_workbook_is_a_percentage_unless_it_may_be_a_fraction() throws IOException {
        read(new RawWorkbook().row("SKU", "Price (€)", "tax_rate").row("TEA", 10, 19));

        assertThat(contents.prices().getFirst().taxRate()).hasToString("0.19");
        assertThatThrownBy(() -> read(
                        new RawWorkbook().row("SKU", "Price (€)", "tax_rate").row("TEA", 10, 0.19)))
                .hasMessageContainingAll("can mean 19% or 0.19%", "(cell C2)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Name", "Product name", "Bezeichnung"})
    void a_name_is_read_as_one_line(String heading) throws IOException {
        assertThat(readOne(heading, "\"Green\ntea\"").name()).isEqualTo("Green tea");
    }

    @Test
    void a_name_that_is_too_long_or_has_a_rival_column_does_not_stop_the_import() throws IOException {
        assertThat(readOne("Name", "x".repeat(201)).name()).isNull();
        assertThat(readOne("Item name;Product name", "Tea;Green tea").name()).isNull();
        assertThat(notes)
                .anyMatch(it -> it.startsWith("Not reading the name in line 2"))
                .anyMatch(it -> it.endsWith("add --name-column 'Item name'."));
    }

    @Test
    void none_of_several_columns_of_names_or_rates_is_preferred() throws IOException {
        assertThat(readOne("Name;Product name", "Tea Ltd;Green tea").name()).isNull();
        assertThatThrownBy(() -> readOne("Tax rate;VAT rate", "3%;19%"))
                .hasMessageContainingAll("--tax-column 'Tax rate'", "--tax-column 'VAT rate'");

        named = new NamedColumns(null, null, null, "VAT rate");
        assertThat(readOne("Tax rate;VAT rate", "3%;19%").taxRate()).hasToString("0.19");
    }

    @Test
    void a_name_with_a_date_is_read_only_if_the_user_names_its_column() throws IOException {
        assertThatThrownBy(() -> readOne("Name", "Tea until 02.03.2027")).hasMessageContaining("looks like dates");

        named = new NamedColumns(null, null, "Name", null);
        assertThat(readOne("Name", "Tea until 02.03.2027").name()).isEqualTo("Tea until 02.03.2027");
    }

    @Test
    void an_export_is_safe_in_a_spreadsheet_and_is_imported_unchanged() throws IOException {
        List<Price> prices = List.of(
                price("A", "4.00", "=1+1", "0.08875"),
                price("B", "5.00", "Tickets, \"24.12.2027\"", "0.1"),
                price("C", "9.00", "Kit Total", "0"),
                price("D", "3.00", null, null));
        var csv = new StringBuilder();

        PriceFile.write(prices, ZoneOffset.UTC, csv);
        read(csv.toString());

        assertThat(csv)
                .startsWith("sku,currency,amount,from,until,name,tax_rate\r\nA,EUR,4.00,,,\"'=1+1\",'8.875%\r\n");
        assertThat(contents.prices()).isEqualTo(prices);
    }

    private Price readOne(String heading, String cell) throws IOException {
        read("sku;currency;price;%s\nTEA;EUR;1000;%s".formatted(heading, cell));
        return contents.prices().getFirst();
    }

    private static Price price(String sku, String euros, String name, String rate) {
        return new Price(
                sku, Money.parse("EUR " + euros), null, null, name, rate == null ? null : ExactRate.parse(rate));
    }
}
