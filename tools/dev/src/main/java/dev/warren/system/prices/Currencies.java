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

    /**
     * Returns an error if a row that does not identify its own currency would get another than the text above it names.
     *
     * @param announced the codes and signs in the last title, heading or section row that has any
     */
    Optional<String> conflict(Cell currency, Cell amount, List<String> announced) {
        if (announced.isEmpty()
                || new Currencies("", null).find(currency, amount).isPresent()) {
            return Optional.empty();
        }
        return find(currency, amount)
                .flatMap(found -> announced.stream()
                        .filter(it -> !CurrencySigns.canMean(it, found))
                        .findFirst()
                        .map(it ->
                                "currency would be %s, but the text above says \"%s\". Give each row its code in a currency column."
                                        .formatted(found, it)));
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
