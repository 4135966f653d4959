package dev.warren.orders.placing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountriesTest {

    @Test
    void every_country_that_java_knows_is_known() {
        assertThat(Countries.CODES.split("\\|"))
                .doesNotHaveDuplicates()
                .contains(Locale.getISOCountries())
                .contains("XK", "ZZ")
                .hasSize(Locale.getISOCountries().length + 2);
    }

    @ParameterizedTest
    @CsvSource({
        "UK, GB",
        "EL, GR",
        "de, DE",
        "' at ', AT",
        "DEU, DE",
        "usa, US",
        "Germany, DE",
        "united kingdom, GB",
        "Kosovo, XK"
    })
    void a_common_mistake_is_understood(String written, String meant) {
        assertThat(Countries.meant(written)).contains(meant);
    }

    @Test
    void nobody_guesses() {
        assertThat(List.of("", "QQ", "Atlantis", "D", "\0"))
                .allMatch(text -> Countries.meant(text).isEmpty());
    }
}
