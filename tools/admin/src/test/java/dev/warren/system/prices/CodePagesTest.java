package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import dev.warren.system.admin.PricesCommand;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Excel saves "CSV" in the code page of the user's Windows. */
class CodePagesTest {

    @TempDir
    private Path folder;

    private List<String> skus(String csv, String savedAs, String option) throws IOException {
        Path file = Files.write(folder.resolve("prices.csv"), csv.getBytes(savedAs));
        var reader = new PriceFile(
                ZoneOffset.UTC, List.of(), NamedColumns.NONE, null, null, Charset.forName(option), note -> {});
        return reader.read(file).prices().stream().map(Price::sku).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows-1252 | 2 | GRÜN Größe AÇÃO «Été» Þórður Ø12×½ m² l’été €5–€10 ŠKODA
            GBK          | 2 | 商品A 绿茶 杯子-01 A型电池
            Big5         | 2 | 商品A 綠茶
            EUC-KR       | 2 | 녹차 상품A
            Shift_JIS    | 2 | お茶 コーヒー ﾃｽﾄ1
            windows-1251 | 2 | ЧАЙ-1 Кофе-250 шт1
            windows-1253 | 2 | ΤΣΑΙ-1 καφές
            UTF-16LE     | 1 | TEA 商品A
            UTF-16BE     | 1 | TEA 商品A
            """)
    void another_encoding_is_refused_unless_it_is_named(String encoding, int line, String words) throws IOException {
        for (String word : words.split(" ")) {
            String csv = "sku,amount,currency\r\n%s,100.00,EUR\r\n".formatted(word);

            assertThatThrownBy(() -> skus(csv, encoding, "UTF-8"), word)
                    .hasMessageContainingAll("line " + line + " is not UTF-8", "--encoding windows-1252");
            assertThat(skus(csv, encoding, encoding)).containsExactly(word);
            assertThat(skus(csv, "UTF-8", "UTF-8")).containsExactly(word);
        }
    }

    @Test
    void an_error_that_quotes_a_wrongly_decoded_character_names_the_encoding() {
        assertThatThrownBy(() -> skus("sku;price;currency\r\nTEA;9,50;€\r\n", "windows-1252", "latin1"))
                .hasMessageContainingAll("line 2", "ISO-8859-1 is not the file's encoding", "windows-1252");
    }

    @Test
    void an_unknown_encoding_is_refused_with_names_that_work() {
        var failures = new ArrayList<Exception>();

        new CommandLine(new PricesCommand())
                .setExecutionExceptionHandler((failure, command, parsed) -> failures.add(failure) ? 1 : 0)
                .execute("import", "prices.csv", "--dry-run", "--encoding", "ANSI");

        assertThat(failures).singleElement().asString().contains("BAD_OPTION", "but was \"ANSI\"", "windows-1252");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_byte_order_mark_decides_whatever_the_option_is(String encoding) throws IOException {
        for (String option : List.of("UTF-8", "windows-1252")) {
            assertThat(skus("\uFEFFsku;price\r\nGröße;9,50 €\r\n", encoding, option))
                    .containsExactly("Größe");
        }
    }
}
