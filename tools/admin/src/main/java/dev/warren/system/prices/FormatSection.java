package dev.warren.system.prices;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One section of a {@link FormatCode}. It shows decimal numbers and texts, and understands nothing else, such as a
 * fraction, an exponent or a number in thousands.
 *
 * @param pattern the section's codes, with a quotation mark in place of each literal text
 */
record FormatSection(
        String pattern, List<String> literals, @Nullable Predicate<BigDecimal> condition) {

    /** Only those letters may be unquoted that are not a code in any spreadsheet. */
    private static final Pattern TOKEN = Pattern.compile("""
            (?xis) "(?<quoted>[^"]*)" | \\\\(?<escaped>.) | \\[\\$(?<currency>[^]-]*)[^]]*] | (?<space>_.|\\*\\x20)
            | \\[(?<operator>[<>]=?|=|<>)(?<limit>-?\\d{1,18}(?:\\.\\d{1,18})?)]
            | (?<color>\\[(?:black|blue|cyan|green|magenta|red|yellow|color\\x20?\\d\\d?)])
            | (?<code>General|AM/PM|A/P) | (?<plain>[-\\x20$+():!^&'~{}<>=cfijklptuvxz\\P{ASCII}]) | .
            """);

    private static final Pattern DATE = Pattern.compile("(?i)(?=.*[ymdhs])(?:[ymdhs/.,\"]|(?<=s\\.)0+|AM/PM|A/P)++");
    private static final Pattern NUMBER =
            Pattern.compile("(?<before>\"*+)(?=\\.?[0#?])(?<whole>|[#?,\"]*?[0,\"]*?(?<![,\"]))"
                    + "(?:\\.(?<decimals>0*+[#?]*+))?(?<after>\"*+%?\"*+)");

    static FormatSection of(String code) {
        var pattern = new StringBuilder();
        var literals = new ArrayList<String>();
        Predicate<BigDecimal> condition = null;
        for (Matcher token = TOKEN.matcher(code); token.find(); ) {
            String literal = Stream.of("quoted", "escaped", "currency", "plain")
                    .flatMap(it -> Stream.ofNullable(token.group(it)))
                    .findFirst()
                    .orElse(token.group("space") == null ? null : " ");
            if (literal != null) {
                literals.add(literal);
                pattern.append('"');
            } else if (token.group("operator") != null) {
                String operator = token.group("operator");
                var limit = new BigDecimal(token.group("limit"));
                condition = it -> operator.indexOf("<=>".charAt(it.compareTo(limit) + 1)) >= 0;
            } else if (token.group("color") == null) {
                // A quotation mark without its partner must not stand for a literal.
                pattern.append(token.group().replace('"', '['));
            }
        }
        return new FormatSection(pattern.toString(), literals, condition);
    }

    FormatSection withMinus() {
        return new FormatSection(
                '"' + pattern, Stream.concat(Stream.of("-"), literals.stream()).toList(), condition);
    }

    boolean isDate() {
        return DATE.matcher(pattern).matches();
    }

    boolean keepsText() {
        return pattern.replace("\"", "").equals("@")
                && String.join("", literals).isBlank();
    }

    Optional<String> show(String text) {
        return Optional.of(pattern).filter(it -> it.matches("[@\"]*")).map(it -> filled(it, text));
    }

    /** Returns what is shown for a number without its sign, or nothing if the section is not understood. */
    Optional<String> show(BigDecimal number) {
        // What General shows depends on the width of the column, so it has all digits.
        if (pattern.matches("(?i)\"*+(General)?\"*+")) {
            return Optional.of(filled(pattern.replaceAll("[^\"]+", "@"), number.toPlainString()));
        }
        Matcher parts = NUMBER.matcher(pattern);
        if (pattern.length() > 255 || !parts.matches()) {
            return Optional.empty();
        }
        String whole = parts.group("whole");
        String decimals = parts.group("decimals") == null ? "" : parts.group("decimals");
        int after = parts.group("after").replace("%", "").length();
        // Spreadsheets differ in whether a point without decimals is shown, which matters if literal digits follow.
        boolean continuesDecimals = parts.group("decimals") != null
                && literals.subList(literals.size() - after, literals.size()).stream()
                        .anyMatch(it -> it.chars().anyMatch(Character::isDigit));
        if (continuesDecimals || (whole.contains(",") && whole.contains("\""))) {
            return Optional.empty();
        }
        var format = new DecimalFormat("0", DecimalFormatSymbols.getInstance(Locale.US));
        format.setRoundingMode(RoundingMode.HALF_UP);
        format.setMultiplier(pattern.contains("%") ? 100 : 1);
        format.setGroupingUsed(whole.contains(","));
        format.setGroupingSize(3);
        format.setMinimumFractionDigits(zeros(decimals));
        format.setMaximumFractionDigits(decimals.length());
        format.setMinimumIntegerDigits(Math.max(1, zeros(whole)));
        String[] digits = format.format(number).split("\\.", 2);
        String shown = spread(zeros(whole) == 0 && digits[0].equals("0") ? "" : digits[0], whole)
                + (digits.length > 1 ? "." + digits[1] : "");
        return Optional.of(filled(parts.group("before") + shown + parts.group("after"), ""));
    }

    private static int zeros(String placeholders) {
        return placeholders.replaceAll("[^0]", "").length();
    }

    /** Fills the placeholders from the right. The first takes all remaining digits. */
    private static String spread(String digits, String placeholders) {
        var shown = new StringBuilder(digits);
        int position = digits.length();
        for (int i = placeholders.length() - 1; i >= 0; i--) {
            if (placeholders.charAt(i) == '"') {
                shown.insert(position, '"');
            } else {
                position = Math.max(0, position - 1);
            }
        }
        return shown.toString();
    }

    private String filled(String shown, String value) {
        Iterator<String> literal = literals.iterator();
        var text = new StringBuilder();
        shown.chars().forEach(it -> text.append(it == '"' ? literal.next() : it == '@' ? value : (char) it));
        return text.toString();
    }
}
