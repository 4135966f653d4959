package dev.warren.payments.export;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps a text from becoming a formula, a number or a date in a spreadsheet. References are ASCII. */
final class Cells {

    /** It includes the apostrophe, so that a program gets the text back by removing the first one. */
    private static final Pattern UNSAFE_START = Pattern.compile("[\\s=+@'-]");

    /** In many languages, a spreadsheet splits lines at another separator, and then ignores the quotes. */
    private static final Pattern INNER_FORMULA = Pattern.compile("(?<=[;|])(?=[\\s\"]*[=+@'-])");

    private static final Pattern CONVERTIBLE = Pattern.compile("(?i)true|false|(?=.*\\d)(?:[-+\\d$ .,:/%()]"
            + "|(?<=\\d)[et](?=[-+\\d])|[ap]m|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6})++");

    /** A spreadsheet shows and saves such a number unchanged. */
    private static final Pattern SHORT_INTEGER = Pattern.compile("[1-9]\\d{0,10}");

    private Cells() {}

    static @Nullable String text(@Nullable String value) {
        if (value == null || SHORT_INTEGER.matcher(value).matches()) {
            return value;
        }
        boolean needsApostrophe = UNSAFE_START.matcher(value).lookingAt()
                || CONVERTIBLE.matcher(value).matches();
        return (needsApostrophe ? "'" : "") + INNER_FORMULA.matcher(value).replaceAll("'");
    }
}
