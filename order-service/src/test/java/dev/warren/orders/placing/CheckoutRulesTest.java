package dev.warren.orders.placing;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckoutRulesTest {
    private final CheckoutRules rules =
            new CheckoutRules(Duration.ZERO, List.of("https://shop.example/checkout", "teashop://paid"), false);

    @ParameterizedTest
    @ValueSource(
            strings = {"https://shop.example/checkout", "https://SHOP.example/checkout/de?cart=7#top", "teashop://paid"
            })
    void a_return_url_at_or_below_an_allowed_one_is_accepted(String url) {
        assertThatCode(() -> rules.requireAllowed(url)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/checkout",
                "http://shop.example/checkout",
                "https://shop.example:8443/checkout",
                "https://shop.example/checkouts",
                "https://shop.example.other.example/checkout",
                "https://shop.example@other.example/checkout",
                "https://shop.example/checkout/../account",
                "https://shop.example/checkout/%2e%2E/account",
                "https://shop.example/checkout/a b",
                "https://shop.example/checkout/é"
            })
    void any_other_return_url_is_rejected(String url) {
        assertThatThrownBy(() -> rules.requireAllowed(url)).hasMessageContaining("orders.return-urls");
    }

    @Test
    void without_a_list_no_return_url_is_allowed_and_a_malformed_list_prevents_the_start() {
        assertThatThrownBy(() -> new CheckoutRules(Duration.ZERO, null, false).requireAllowed("https://shop.example/"))
                .hasMessageContaining("orders.return-urls");
        assertThatThrownBy(() -> new CheckoutRules(Duration.ZERO, List.of("shop.example"), false))
                .hasMessageContaining("contained shop.example");
    }
}
