package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.jspecify.annotations.Nullable;

/**
 * Determines the currency of a row from its currency cell, the heading of the amounts and the signs in its amount.
 *
 * @param heading the code or sign in the heading of the amounts, or empty
 * @param option the currency that the user has chosen for rows that leave it open
 */
record Currencies(String heading, @Nullable CurrencyUnit option) {

    Optional<CurrencyUnit> find(Cell currency, Cell amount) {
        List<String> signs = signs(currency, amount);
        return signs.stream()
                .flatMap(it -> CurrencySigns.ofCode(it).stream())
                .findFirst()
                .or(() -> Optional.ofNullable(option)
                        .filter(it -> signs.stream().allMatch(sign -> CurrencySigns.canMean(sign, it))))
                .or(() -> signs.stream()
                        .flatMap(it -> CurrencySigns.identify(it).stream())
                        .findFirst())
                .or(() -> Optional.ofNullable(option));
    }

    /** @throws IllegalArgumentException if the currency is missing or ambiguous, or contradicts the heading */
    CurrencyUnit require(Cell currency, Cell amount) {
        List<String> signs = signs(currency, amount);
        CurrencyUnit found = find(currency, amount)
                .orElseThrow(() -> new IllegalArgumentException(
                        "currency must be a code such as EUR but was %s. Give the code in a currency column or with --currency."
                                .formatted(signs.isEmpty() ? "missing" : '"' + signs.getFirst() + '"')));
        if (!currency.equals(Cell.EMPTY) && !CurrencySigns.canMean(currency.plain(), found)) {
            throw new IllegalArgumentException(
                    "currency must be a code, or a sign of %s, but was \"%s\"".formatted(found, currency.plain()));
        }
        if (!heading.isEmpty() && !CurrencySigns.canMean(heading, found)) {
            throw new IllegalArgumentException("currency must be %s, as in the heading of the amounts, but was \"%s\""
                    .formatted(
                            CurrencySigns.identify(heading)
                                    .map(CurrencyUnit::getCode)
                                    .orElse(heading),
                            found));
        }
        return found;
    }

    /** Returns whether a row's own cells allow a currency that is mentioned elsewhere, as £ allows EGP. */
    static boolean leavesOpen(Cell currency, Cell amount, String mentioned) {
        var own = new Currencies("", null);
        return own.find(currency, amount).isEmpty()
                || CurrencySigns.identify(mentioned)
                        .filter(it ->
                                own.signs(currency, amount).stream().allMatch(sign -> CurrencySigns.canMean(sign, it)))
                        .isPresent();
    }

    /** Beside an amount, only upper case is a code: "12 pen" is not in Peruvian soles. */
    private List<String> signs(Cell currency, Cell amount) {
        String own = CurrencySigns.normal(currency.text());
        return Stream.concat(
                        Stream.of(CurrencySigns.ofCode(own).isPresent() ? own : currency.plain(), heading),
                        Amounts.units(amount).stream())
                .filter(it -> !it.isEmpty())
                .toList();
    }
}
