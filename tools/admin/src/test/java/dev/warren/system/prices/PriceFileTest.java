package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PriceFileTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Price TEA = new Price(
            "GRÜN",
            Money.parse("EUR 1234.50"),
            Instant.parse("2027-03-03T23:00:00Z"),
            Instant.parse("2027-03-31T22:00:00Z"));

    @TempDir
    private Path folder;

    private List<Price> read(String text, String encoding) throws IOException {
        var charset = Charset.forName(encoding);
        return new PriceFile(BERLIN, List.of(), NamedColumns.NONE, null, null, charset, note -> {})
                .read(Files.writeString(folder.resolve("prices.csv"), text, charset))
                .prices();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sku,currency,amount,from,until\nGRÜN,EUR,1234.5,2027-03-04,2027-03-31",
                "Preise 2027;;\r\n\r\nSKU;Note;Currency;PRICE;Valid from;Valid until\r\nGRÜN;\"a;b\";eur;1.234,50 €;4.3.27;31.03.2027\r\n;;;\r\n",
                "until\tfrom\tamount\tcurrency\tsku\r3/31/2027\t3/4/2027 0:00\t1,234.50\t€\t GRÜN ",
                "sku|currency|amount|from|until\nGRÜN|EUR|1 234,50|4-MAR-27|March 31, 2027"
            })
    void a_list_is_read_however_a_spreadsheet_has_saved_it(String text) throws IOException {
        for (String encoding : List.of("UTF-8", "UTF-16", "UTF-16LE", "windows-1252")) {
            assertThat(read(text, encoding)).as(encoding).containsExactly(TEA);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEA;EUR;1,299                   | line 2: amount must be an unambiguous number
            TEA;EUR;$5                      | line 2: amount
            TEA;JPY;5.50                    | at most 0 decimal places
            TEA;EUR;-5                      | line 2: amount
            TEA;EUR;5;03/04/2027            | line 2: from must be an unambiguous date
            TEA;EUR;5;;2027-02-30           | line 2: until
            TEA;EUR;5;2027-02-02;2027-01-01 | must end after it begins
            TEA;EUR;5~TEA;EUR;6;2027-01-01  | overlaps
            TEA;EUR;5;;;x                   | more cells than the header
            TEA;EUR;5;1899-12-30            | from must be in the years 1900 to 9999
            TEA;EUR;2.000~CUP;EUR;1.50      | may mark thousands or decimals
            TEA;BHD;2,500~CUP;EUR;1.50      | may mark thousands or decimals
            TEA;JPY;500.000~CUP;BHD;1.500   | may mark thousands or decimals
            4.00638E+12;EUR;5               | line 2: sku must be text
            ;EUR;5                          | line 2: sku
            ;;                              | no prices
            """)
    void what_is_wrong_or_could_mean_two_things_is_refused(String lines, String told) {
        assertThatThrownBy(() -> read("sku;currency;amount;from;until\n" + lines.replace('~', '\n'), "UTF-8"))
                .hasMessageContaining(told);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JPY;3,000     | EUR;1,50  | JPY 3000
            KRW;45.000    | EUR;1.50  | KRW 45000
            ISK;1.990     | ISK;5     | ISK 1990
            BHD;2,500     | BHD;5     | BHD 2.500
            BHD;1,002.500 | EUR;1.50  | BHD 1002.500
            EUR;2.000     | EUR;1,50  | EUR 2000.00
            INR;1,28,450  | INR;5     | INR 128450.00
            """)
    void separators_are_judged_by_the_decimals_of_the_currency(String row, String otherRow, String price)
            throws IOException {
        assertThat(read("sku;currency;amount\nTEA;%s\nCUP;%s".formatted(row, otherRow), "UTF-8")
                        .getFirst()
                        .price())
                .isEqualTo(Money.parse(price));
    }

    @Test
    void an_amount_that_its_comma_has_split_is_refused() {
        assertThatThrownBy(() -> read("sku,currency,amount,note\nTEA,EUR,12,50,", "UTF-8"))
                .hasMessageContaining("Put amounts that contain a comma in quotes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,299.00", "1,299", "12,50", "12,5"})
    void a_split_amount_that_fills_an_omitted_column_is_refused(String amount) {
        assertThatThrownBy(() -> read("sku,currency,amount,name\nTEA,EUR," + amount, "UTF-8"))
                .hasMessageContainingAll("line 2", amount, "in quotes")
                .hasMessageNotContaining("--ignore-column");
    }

    @Test
    void a_whole_amount_may_precede_a_column_of_numbers() throws IOException {
        assertThat(read("currency,sku,amount,stock\nEUR,TEA,12,50", "UTF-8"))
                .map(Price::toString)
                .containsExactly("TEA at EUR 12.00");
        assertThat(read("currency,amount,sku\nEUR,12,150", "UTF-8"))
                .map(Price::toString)
                .containsExactly("150 at EUR 12.00");
    }

    @Test
    void every_sku_is_imported_as_it_was_exported() throws IOException {
        List<String> parts = List.of("", "a", " ", "'", "\"", ";", ",", "=", "07", "\uFEFF", "\u2028");
        var prices = parts.stream()
                .flatMap(a -> parts.stream().flatMap(b -> parts.stream().map(c -> a + b + c)))
                .flatMap(it -> Stream.of(it, it + "x", "x" + it))
                .filter(it -> !it.matches("\\p{Z}*"))
                .distinct()
                .map(it -> new Price(it, TEA.price(), null, null))
                .toList();

        assertThat(read(exported(prices), "UTF-8")).isEqualTo(Price.sorted(prices));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            TEA-1         → TEA-1
            4711          → 4711
            0042          → "'0042"
            4006381333931 → "'4006381333931"
            3-4           → "'3-4"
            12E3          → "'12E3"
            MARCH1        → "'MARCH1"
            true          → "'true"
            `pot `        → "pot '"
            pot;@SUM(1)   → "pot;'@SUM(1)"
            """)
    void a_sku_that_a_spreadsheet_would_convert_is_exported_with_an_apostrophe(String sku, String field)
            throws IOException {
        var prices = List.of(new Price(sku, TEA.price(), null, null));

        assertThat(exported(prices)).contains("\n" + field + ",EUR");
        assertThat(read(exported(prices), "UTF-8")).isEqualTo(prices);
    }

    @Test
    void the_first_and_the_last_days_are_imported_as_they_were_exported() throws IOException {
        var prices = List.of(new Price("TEA", TEA.price(), Price.EARLIEST, Instant.parse("9999-12-30T23:00:00Z")));

        assertThat(read(exported(prices), "UTF-8")).isEqualTo(prices);
        assertThat(read("sku,currency,amount,from\nTEA,EUR,1,1900-01-01", "UTF-8")
                        .getFirst()
                        .from())
                .isEqualTo(Price.EARLIEST);
    }

    private static String exported(List<Price> prices) throws IOException {
        var text = new StringBuilder();
        PriceFile.write(prices, BERLIN, text);
        return text.toString();
    }

    @Test
    void what_is_exported_holds_no_formula_and_is_read_again_as_it_was() throws IOException {
        var prices = List.of(
                new Price("'=,\"", Money.parse("KWD 1.230"), null, null),
                new Price("=1+1\u00a0a\u200db", Money.parse("JPY 5"), Instant.parse("2027-01-01T10:15:00Z"), null),
                TEA);
        var text = new StringBuilder();

        PriceFile.write(prices, BERLIN, text);

        assertThat(text).contains("'=1+1");
        assertThat(read(text.toString(), "UTF-8")).isEqualTo(prices);
    }
}
