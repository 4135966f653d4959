package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/**
 * Reads the amounts of one file. In a number such as 1,250, the separator can mark thousands or decimals. The
 * currency's decimal places and the file's other amounts decide, and the amount is refused if they do not.
 */
final class Amounts {
    private static final Map<String, String> CODES = Map.of("€", "EUR", "£", "GBP");
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2}([.,])\\d{3}");
    private static final Pattern LAST_SEPARATOR = Pattern.compile("([.,])(\\d+)\\D*$");
    /** Groups have three digits, or two in India. */
    private static final String NUMBER =
            "(\\d{1,18}|[1-9]\\d{0,2}([%1$s '’]\\d{3}){1,5}|[1-9]\\d?(%1$s\\d\\d){1,6}%1$s\\d{3})(%2$s\\d{1,9})?";

    private static final Map<Character, Pattern> BY_DECIMAL_MARK = Map.of(
            '.', Pattern.compile(NUMBER.formatted(",", "\\.")), ',', Pattern.compile(NUMBER.formatted("\\.", ",")));

    /** A formatted number always has a decimal point, whatever the language of the spreadsheet. */
    private static final Pattern SHOWN =
            Pattern.compile("(\\D*?)((?:\\d{1,3}(?:[, '’]\\d{2,3}){1,6}|\\d{0,18})(?:\\.\\d+)?(?<=\\d))(\\D*)");

    private static final Map<CurrencyUnit, Set<String>> NAMES = new ConcurrentHashMap<>();

    /** @param currency a code in upper case */
    record Written(Cell amount, String currency) {}

    private final Set<Character> decimalMarks = new HashSet<>();
    private final Set<Character> marksOfThreeDecimals = new HashSet<>();

    Amounts(List<Written> all) {
        for (Written it : all) {
            Matcher last = LAST_SEPARATOR.matcher(it.amount().text());
            if (it.amount().type() == Type.TEXT && last.find()) {
                char mark = last.group(1).charAt(0);
                if (last.group(2).length() != 3) {
                    decimalMarks.add(mark);
                } else if (hasThreeDecimals(it.currency())) {
                    decimalMarks.add(mark);
                    marksOfThreeDecimals.add(mark);
                }
            }
        }
    }

    private static boolean hasThreeDecimals(String code) {
        return CurrencyUnit.registeredCurrencies().stream()
                .anyMatch(it -> it.getDecimalPlaces() >= 3 && it.getCode().equals(code));
    }

    /** Returns the code for a currency's sign, or else the text in upper case. */
    static String code(String currency) {
        return CODES.getOrDefault(currency, currency.toUpperCase(Locale.ROOT));
    }

    /** @throws IllegalArgumentException if the amount is invalid or ambiguous */
    Money money(Written written) {
        if (!written.currency().matches("[A-Z]{3}")) {
            throw new IllegalArgumentException(
                    "currency must be a code such as EUR but was \"%s\"".formatted(written.currency()));
        }
        var currency = CurrencyUnit.of(written.currency());
        String text = written.amount().plain();
        String number = text.toUpperCase(Locale.ROOT)
                .replace(currency.getCode(), "")
                .replace(currency.getSymbol(Locale.US).replaceAll("[A-Z]", ""), "")
                .strip();
        Optional<BigDecimal> value;
        if (written.amount().type() == Type.NUMBER) {
            value = shownNumber(written.amount(), currency);
        } else if (AMBIGUOUS.matcher(number).matches()) {
            value = parse(number, decimalMark(number, currency));
        } else {
            value = parse(number, '.').or(() -> parse(number, ','));
        }
        return Money.of(
                currency,
                value.filter(it -> it.scale() <= currency.getDecimalPlaces())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "amount must be an unambiguous number in %s with at most %s decimal places but was \"%s\""
                                        .formatted(currency, currency.getDecimalPlaces(), text))));
    }

    /** Returns the number that a cell shows. Any text around it must be the currency. */
    private static Optional<BigDecimal> shownNumber(Cell cell, CurrencyUnit currency) {
        var stored = new BigDecimal(cell.stored());
        Matcher parts = SHOWN.matcher(cell.plain());
        if (stored.signum() <= 0 || !parts.matches()) {
            return Optional.of(stored).filter(it -> it.signum() <= 0);
        }
        String unit = (parts.group(1) + parts.group(3)).replaceAll("[.,]?[-–]|\\s", "");
        if (!unit.isEmpty() && !isNameOf(unit, currency)) {
            throw new IllegalArgumentException(
                    "amount must be in %s but is shown as \"%s\". Correct the cell's format or the currency."
                            .formatted(currency, cell.plain()));
        }
        return Optional.of(new BigDecimal(parts.group(2).replaceAll("[^\\d.]", "")).stripTrailingZeros());
    }

    private static boolean isNameOf(String unit, CurrencyUnit currency) {
        return NAMES.computeIfAbsent(currency, Amounts::names).contains(withoutDots(unit));
    }

    private static Set<String> names(CurrencyUnit currency) {
        return Stream.concat(
                        Stream.of(currency.getCode(), currency.toCurrency().getDisplayName(Locale.US)),
                        Locale.availableLocales()
                                .filter(it ->
                                        currency.getCountryCodes().contains(it.getCountry()) || it.equals(Locale.US))
                                .map(currency::getSymbol))
                .map(Amounts::withoutDots)
                .collect(Collectors.toSet());
    }

    private static String withoutDots(String unit) {
        return Normalizer.normalize(unit, Normalizer.Form.NFKC)
                .replaceAll("[. ]", "")
                .toUpperCase(Locale.ROOT);
    }

    private char decimalMark(String number, CurrencyUnit currency) {
        char used = number.charAt(number.length() - 4);
        char other = used == '.' ? ',' : '.';
        int places = currency.getDecimalPlaces();
        if (places >= 3 && !decimalMarks.contains(other)) {
            return used;
        }
        // A column that is formatted for dinars shows 500 yen as 500.000.
        if (places == 0 && !(marksOfThreeDecimals.contains(used) && number.endsWith("000"))) {
            return other;
        }
        // Prices per litre have three decimals even in euros, so the currency alone does not decide.
        if (places < 3 && decimalMarks.equals(Set.of(other))) {
            return other;
        }
        throw new IllegalArgumentException(
                ("amount must be an unambiguous number but was \"%s\", where \"%s\" may mark thousands or decimals."
                                + " Write it without a thousands separator, and with the %s decimal places of %s.")
                        .formatted(number, used, places, currency));
    }

    private static Optional<BigDecimal> parse(String number, char mark) {
        return Optional.ofNullable(BY_DECIMAL_MARK.get(mark))
                .filter(it -> it.matcher(number).matches())
                .map(it -> new BigDecimal(
                                number.replaceAll("[^\\d" + mark + "]", "").replace(mark, '.'))
                        .stripTrailingZeros());
    }
}
