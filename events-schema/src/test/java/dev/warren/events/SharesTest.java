package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.fixtures.TestSeed;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | 1 1 1 | 34 33 33
            2   | 1 1 1 | 1 1 0
            10  | 1 0 2 | 3 0 7
            1   | 0 5 5 | 0 1 0
            0   | 0 0   | 0 0
            """)
    void the_largest_remainders_get_the_leftover_units_and_the_earlier_one_wins_a_tie(
            String amount, String weights, String shares) {
        assertThat(Shares.spread(yen(amount).getFirst(), yen(weights))).isEqualTo(yen(shares));
    }

    @Test
    void an_amount_cannot_be_spread_over_nothing_or_over_another_currency() {
        assertThatThrownBy(() -> Shares.spread(Money.parse("JPY 1"), yen("0 0")))
                .hasMessage("amount must be zero, because its base is zero, but was JPY 1");
        assertThatThrownBy(() -> Shares.spread(Money.parse("EUR 1.00"), yen("1")))
                .hasMessage("weights must be in the order's currency, EUR, but was JPY");
    }

    @Test
    void any_shares_add_up_and_each_is_less_than_one_unit_from_its_exact_value() {
        var random = new Random(TestSeed.of(SharesTest.class));
        CurrencyUnit dinar = CurrencyUnit.of("KWD");
        for (int i = 0; i < 2_000; i++) {
            long bound = random.nextBoolean() ? 5 : 999_999_999_999_999_999L;
            List<Money> weights = random.longs(1 + random.nextInt(8), 0, bound)
                    .mapToObj(minor -> Money.ofMinor(dinar, minor))
                    .toList();
            BigDecimal sum = Money.total(weights).getAmountMinor();
            if (sum.signum() == 0) {
                continue;
            }
            Money amount = Money.ofMinor(dinar, random.nextLong(bound));

            List<Money> shares = Shares.spread(amount, weights);

            assertThat(Money.total(shares)).as("%s over %s", amount, weights).isEqualTo(amount);
            for (int k = 0; k < weights.size(); k++) {
                BigDecimal exact =
                        amount.getAmountMinor().multiply(weights.get(k).getAmountMinor());
                assertThat(shares.get(k).getAmountMinor())
                        .as("%s over %s", amount, weights)
                        .isBetween(exact.divide(sum, RoundingMode.FLOOR), exact.divide(sum, RoundingMode.CEILING));
            }
        }
    }

    private static List<Money> yen(String amounts) {
        return Stream.of(amounts.split(" ")).map(it -> Money.parse("JPY " + it)).toList();
    }
}
