package dev.warren.system.people;

import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Converts the model's whole euros. {@code AnyReturnsTest} covers cents, discounts and taxes. */
final class Euros {

    private Euros() {}

    static Money money(int euros) {
        return Money.ofMajor(CurrencyUnit.EUR, euros);
    }

    static int of(Money money) {
        return money.getAmount().intValueExact();
    }

    static int sum(Stream<Money> amounts) {
        return amounts.mapToInt(Euros::of).sum();
    }
}
