package dev.warren.orders.support;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Search;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.Money;

/** One possible meaning of a search text. Pure. */
sealed interface Clue {
    Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    Pattern ADDRESS = Pattern.compile("[^\\s<>:\"(),;]+@[^\\s<>\"(),;]*");
    Pattern DAY = Pattern.compile("(?<y>\\d{4})[-/.](?<m>\\d\\d?)[-/.](?<d>\\d\\d?)");
    Pattern DOTTED_DAY = Pattern.compile("(?<d>\\d\\d?)\\.(?<m>\\d\\d?)\\.(?<y>\\d{4})");

    /** As the live page prints a day, optionally with a time. */
    Pattern WRITTEN_DAY =
            Pattern.compile("(?<m>[a-z]{3,9})\\.? (?<d>\\d\\d?),? (?<y>\\d{4})(,? \\d\\d?:\\d\\d(:\\d\\d)?( [ap]m)?)?");

    /** Of an order, a user, a payment or a mail. */
    record Id(UUID id) implements Clue {}

    /** The beginning or the end of an order's id, without dashes. */
    record PartOfId(String digits) implements Clue {}

    record Day(LocalDate day) implements Clue {}

    /** The total of an order is any of these. */
    record Amount(List<Money> totals) implements Clue {}

    /** What the provider calls a payment. */
    record Reference(String text) implements Clue {}

    /** An address or a name. */
    record Person(String text) implements Clue {}

    /**
     * Returns every meaning of the text, the most likely first. Any text can be a name or the beginning of an address.
     *
     * @throws ProblemException if the text is empty, too long or an invalid date
     */
    static List<Clue> of(String typed) {
        String whole = typed.replaceAll("[\\p{Z}\\p{Cc}]+", " ")
                .replaceAll("\\p{C}", "")
                .strip();
        if (whole.isEmpty() || whole.length() > Search.LONGEST) {
            throw ProblemException.invalid(
                    "q", null, "must be 1 to %s characters but was %s".formatted(Search.LONGEST, whole.length()));
        }
        var clues = new ArrayList<>(byForm(whole.replaceFirst("^(…|\\.\\.\\.|#) ?", "")));
        boolean looksLikeName = whole.matches("[\\p{L}-]+|[a-z_-]+");
        clues.add(looksLikeName ? 0 : clues.size(), new Person(whole));
        return clues.stream().distinct().toList();
    }

    private static List<Clue> byForm(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (text.matches("[a-z]{2,4}_[\\w-]{8,}")) {
            return List.of(new Reference(text));
        }
        Matcher address = ADDRESS.matcher(text);
        if (address.find() && !lower.contains("@notifications.warren")) {
            return List.of(new Person(address.group().replaceFirst("\\.$", "")));
        }
        Matcher id = ID.matcher(lower);
        if (id.find()) {
            return List.of(new Id(UUID.fromString(id.group())));
        }
        return day(lower)
                .map(List::of)
                .orElseGet(() -> Stream.concat(partOfId(lower).stream(), amount(lower).stream())
                        .toList());
    }

    private static Optional<Clue> day(String text) {
        var refusal = ProblemException.invalid("q", text, "must be a date such as 2026-12-24 but was " + text);
        if (text.matches("\\d\\d?[/-]\\d\\d?[/-]\\d{4}")) {
            throw refusal;
        }
        try {
            for (Pattern form : List.of(DAY, DOTTED_DAY, WRITTEN_DAY)) {
                Matcher it = form.matcher(text);
                if (it.matches()) {
                    return month(it.group("m"))
                            .map(month -> new Day(LocalDate.of(
                                    Integer.parseInt(it.group("y")), month, Integer.parseInt(it.group("d")))));
                }
            }
            return Optional.empty();
        } catch (DateTimeException none) {
            throw refusal;
        }
    }

    /** Reads a month's number, or its English name, which may be abbreviated. */
    private static Optional<Month> month(String text) {
        return Character.isDigit(text.charAt(0))
                ? Optional.of(Month.of(Integer.parseInt(text)))
                : Stream.of(Month.values())
                        .filter(it -> it.name().toLowerCase(Locale.ROOT).startsWith(text))
                        .findFirst();
    }

    /** Up to five digits are rather an amount. */
    private static Optional<Clue> partOfId(String text) {
        String digits = text.replace("-", "");
        return digits.matches("(?!\\d{1,5}$)[0-9a-f]{4,32}") ? Optional.of(new PartOfId(digits)) : Optional.empty();
    }

    private static Optional<Clue> amount(String text) {
        List<Money> totals = Totals.of(text);
        return totals.isEmpty() ? Optional.empty() : Optional.of(new Amount(totals));
    }
}
