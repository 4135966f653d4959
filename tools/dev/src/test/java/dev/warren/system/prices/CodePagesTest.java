package dev.warren.system.prices;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.prices.Price;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Excel saves "CSV" in the code page of the user's Windows. */
class CodePagesTest {

    @TempDir
    private Path folder;

    private List<String> skus(String sku, String note, String encoding) throws IOException {
        String csv = "sku,amount,currency,note\r\n%s,100.00,EUR,%s\r\n".formatted(sku, note);
        Path file = Files.write(folder.resolve("prices.csv"), csv.getBytes(encoding));
        return new PriceFile(ZoneOffset.UTC).read(file).stream().map(Price::sku).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GBK          | 商品A 绿茶 茶 杯子-01 A型电池 手机壳 书 红色L
            Big5         | 商品A 綠茶 手機殼
            EUC-KR       | 녹차 상품A
            Shift_JIS    | 商品A お茶 緑茶 コーヒー カメラ ペン-1 時計 ガス ﾃｽﾄ1
            windows-1251 | ЧАЙ-1 чай Кофе-250 АРТ001 ТВ-5 Стол-XL шт1
            windows-1253 | ΤΣΑΙ-1 καφές
            """)
    void a_sku_in_another_code_page_is_refused_but_a_description_does_no_harm(String encoding, String words)
            throws IOException {
        for (String word : words.split(" ")) {
            assertThatThrownBy(() -> skus(word, "", encoding), word).hasMessageContaining("Save it as \"CSV UTF-8\"");
            assertThat(skus(word, "", "UTF-8")).containsExactly(word);
            assertThat(skus("TEA", word, encoding)).containsExactly("TEA");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GRÜN",
                "GRÖßE-42",
                "Größe",
                "ÄÖÜ-1",
                "äöüß",
                "AÇÃO",
                "coração",
                "créée",
                "«Été»",
                "hääyö",
                "jäääär",
                "þýðing",
                "Þórður",
                "piñón",
                "¿Qué?",
                "¡Ñandú!",
                "Ø12×½",
                "½Ø",
                "ØØ-1",
                "90°×2",
                "m²",
                "5µm",
                "Café®",
                "Kid´s",
                "l’été",
                "„Öl“",
                "É-1",
                "€5–€10",
                "Œuf",
                "ŠKODA",
                "col·lecció",
                "Nº1",
                "Thé\u00A0à\u00A0la\u00A0menthe",
                "5‰",
                "ÆØÅ"
            })
    void western_text_is_still_read_as_windows_1252(String sku) throws IOException {
        assertThat(skus(sku, "", "windows-1252")).containsExactly(sku);
    }
}
