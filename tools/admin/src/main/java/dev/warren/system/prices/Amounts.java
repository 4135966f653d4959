package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/**
 * Reads the amounts of one file. In a number such as 1,250, the separator can mark thousands or decimals. The
 * currency's decimal places and the file's other amounts decide, and the amount is refused if they do not.
 */
final class Amounts {
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2}([.,])\\d{3}");
    private static final Pattern LAST_SEPARATOR = Pattern.compile("([.,])(\\d+)\\D*$");
    /** Groups have three digits, or two in India. */
    private static final String NUMBER =
            "(\\d{1,18}|[1-9]\\d{0,2}([%1$s '’]\\d{3}){1,5}|[1-9]\\d?(%1$s\\d\\d){1,6}%1$s\\d{3})(%2$s\\d{1,9})?";

    private static final Map<Character, Pattern> BY_DECIMAL_MARK = Map.of(
            '.', Pattern.compile(NUMBER.formatted(",", "\\.")), ',', Pattern.compile(NUMBER.formatted("\\.", ",")));

    /** A number between two units. A dash may stand for the decimals, as in 12,-, but is a minus anywhere else. */
    private static final Pattern PARTS = Pattern.compile(
            "(?<before>[^-–—−(\\d]*?)(?<number>[.,]?\\d(?:[\\d.,'’ ]*\\d)?)(?:[.,][-–—]{1,2})?(?<after>[^-–—−\\d]*)");

    /** Literal text in a format can put a separator where it is taken for another, as in 1.250 or Rs.50. */
    private static final Pattern MISLEADING = Pattern.compile("[.,].*|\\d+[.,]\\d{3}");

    record Written(Cell amount, CurrencyUnit currency) {}

    private final Set<Character> decimalMarks = new HashSet<>();
    private final Set<Character> marksOfThreeDecimals = new HashSet<>();

    Amounts(List<Written> all) {
        for (Written it : all) {
            Matcher last = LAST_SEPARATOR.matcher(it.amount().text());
            if (it.amount().type() == Type.TEXT && last.find()) {
                char mark = last.group(1).charAt(0);
                if (last.group(2).length() != 3) {
                    decimalMarks.add(mark);
                } else if (it.currency().getDecimalPlaces() >= 3) {
                    decimalMarks.add(mark);
                    marksOfThreeDecimals.add(mark);
                }
            }
        }
    }

    /** @throws IllegalArgumentException if the cell shows no digit, whatever it stores */
    static Cell requirePrice(Cell cell) {
        if (cell.text().chars().noneMatch(Character::isDigit)) {
            throw new IllegalArgumentException(
                    "amount must be a price but shows %s. Enter the price, or delete the row. A free article must show 0."
                            .formatted(cell.text().isEmpty() ? "nothing" : '"' + cell.plain() + '"'));
        }
        return cell;
    }

    /** Returns the texts before and after the number, which must stand for its currency. */
    static List<String> units(Cell cell) {
        Matcher parts = PARTS.matcher(cell.plain());
        return parts.matches()
                ? Stream.of(parts.group("before").strip(), parts.group("after").strip())
                        .filter(it -> !CurrencySigns.normal(it).isEmpty())
                        .toList()
                : List.of();
    }

    /** Returns whether the cell has a number, and nothing else but currency signs. */
    static boolean isAmount(Cell cell) {
        return PARTS.matcher(cell.plain()).matches() && units(cell).stream().allMatch(CurrencySigns::isSign);
    }

    /** Returns the likely value of a cell, or NaN. It serves to compare cells, and is never imported. */
    static double estimate(Cell cell, int decimalPlaces) {
        if (cell.type() == Type.NUMBER) {
            return Double.parseDouble(cell.stored());
        }
        Matcher parts = PARTS.matcher(cell.plain());
        if (cell.type() != Type.TEXT || !parts.matches()) {
            return Double.NaN;
        }
        return Double.parseDouble(parts.group("number")
                .replaceAll(decimalPlaces < 3 ? "[.,](?!\\d\\d?$|\\d{4,}$)|['’ ]" : "[.,](?!\\d+$)|['’ ]", "")
                .replace(',', '.'));
    }

    /** @throws IllegalArgumentException if the amount is invalid or ambiguous */
    Money money(Cell cell, CurrencyUnit currency) {
        if (!units(cell).stream().allMatch(it -> CurrencySigns.canMean(it, currency))) {
            throw new IllegalArgumentException(
                    "amount must be in %s but is shown as \"%s\". Correct the cell, its format or the currency."
                            .formatted(currency, cell.plain()));
        }
        boolean isNegative = cell.type() == Type.NUMBER && cell.stored().startsWith("-");
        Matcher parts = PARTS.matcher(cell.plain());
        Optional<BigDecimal> value = Optional.empty();
        if (!isNegative && parts.matches()) {
            String number = parts.group("number");
            boolean followsLetter = parts.group("before").matches(".*\\p{L}");
            value = cell.type() == Type.NUMBER
                    ? formatted(number, followsLetter, new BigDecimal(cell.stored()))
                    : typed(followsLetter ? number.replaceFirst("^\\.(?!\\d\\d?$)", "") : number, currency);
        }
        return Money.of(
                currency,
                value.map(BigDecimal::stripTrailingZeros)
                        .filter(it -> it.scale() <= currency.getDecimalPlaces())
                        .orElseThrow(() -> new IllegalArgumentException(
                                "amount must be an unambiguous number in %s, not negative and with at most %s decimal places, but was \"%s\""
                                        .formatted(
                                                currency,
                                                currency.getDecimalPlaces(),
                                                isNegative ? cell.stored() : cell.plain()))));
    }

    private Optional<BigDecimal> typed(String number, CurrencyUnit currency) {
        return AMBIGUOUS.matcher(number).matches() ? parse(number, decimalMark(number, currency)) : parse(number);
    }

    /** A number that can mislead is accepted only in the sense that agrees with what its cell stores. */
    private static Optional<BigDecimal> formatted(String number, boolean followsLetter, BigDecimal stored) {
        if (!MISLEADING.matcher(number).matches()) {
            return parse(number);
        }
        return Stream.of(number, "0" + number, followsLetter ? number.replaceFirst("^\\.", "") : number)
                .flatMap(it -> parse(it, '.').stream())
                .filter(it -> it.equals(stored.setScale(it.scale(), RoundingMode.HALF_UP)))
                .findFirst();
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

    private static Optional<BigDecimal> parse(String number) {
        return parse(number, '.').or(() -> parse(number, ','));
    }

    private static Optional<BigDecimal> parse(String number, char mark) {
        return Optional.ofNullable(BY_DECIMAL_MARK.get(mark))
                .filter(it -> it.matcher(number).matches())
                .map(it -> new BigDecimal(
                        number.replaceAll("[^\\d" + mark + "]", "").replace(mark, '.')));
    }
}
