package dev.warren.orders.support;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/** Reads a search text as the total of an order. Pure. */
final class Totals {
    private static final Pattern AMOUNT = Pattern.compile(
            "(?:(?<before>[a-z]{3}|\\p{Sc}) ?)?(?<number>\\d(?:[\\d.,'’ ]*\\d)?)(?: ?(?<after>[a-z]{3}|\\p{Sc}))?");
    /** Groups have three digits, or two in India. */
    private static final Pattern NUMBER = Pattern.compile("(?<whole>\\d+"
            + "|[1-9]\\d{0,2}(?<separator>[.,'’ ])(?:\\d{2,3}\\k<separator>)*\\d{3}(?!\\k<separator>))"
            + "(?:[.,](?<fraction>\\d{1,4}))?");

    private static final Pattern THOUSANDS_OR_DECIMALS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");
    /** Other signs, such as $, belong to several currencies. */
    private static final Map<String, String> CODES = Map.of("€", "eur", "£", "gbp");

    private static final BigDecimal MAX_MINOR_UNITS = BigDecimal.valueOf(Long.MAX_VALUE);

    private Totals() {}

    /** Returns every total that the lower-case text can mean: in its currency, or in all if it names none. */
    static List<Money> of(String text) {
        Matcher amount = AMOUNT.matcher(text);
        if (!amount.matches()) {
            return List.of();
        }
        Matcher number = NUMBER.matcher(amount.group("number"));
        if (!number.matches()) {
            return List.of();
        }
        String unit = Objects.toString(amount.group("before"), "") + Objects.toString(amount.group("after"), "");
        String code = CODES.getOrDefault(unit, unit.replaceAll("\\p{Sc}", ""));
        var value = new BigDecimal(
                number.group("whole").replaceAll("\\D", "") + "." + Objects.toString(number.group("fraction"), "0"));
        boolean isAmbiguous = THOUSANDS_OR_DECIMALS.matcher(number.group()).matches();
        var totals = new ArrayList<Money>();
        for (CurrencyUnit currency : CurrencyUnit.registeredCurrencies()) {
            if (code.isEmpty() || currency.getCode().equalsIgnoreCase(code)) {
                if (isAmbiguous) {
                    addIfPossible(totals, currency, value.movePointRight(3));
                }
                if (!isAmbiguous || currency.getDecimalPlaces() >= 3) {
                    addIfPossible(totals, currency, value);
                }
            }
        }
        return totals;
    }

    private static void addIfPossible(List<Money> totals, CurrencyUnit currency, BigDecimal value) {
        BigDecimal minorUnits = value.movePointRight(currency.getDecimalPlaces());
        if (minorUnits.stripTrailingZeros().scale() <= 0 && minorUnits.compareTo(MAX_MINOR_UNITS) <= 0) {
            totals.add(Money.ofMinor(currency, minorUnits.longValueExact()));
        }
    }
}
