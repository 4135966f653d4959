package dev.warren.edge.problem;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Values as problems show them: short, and never personal data. */
public final class SafeValues {

    private static final int LONGEST = 100;

    /** Matches the last name of a field's path. It includes the usual wrong guesses at the fields of an address. */
    private static final Pattern PERSONAL = Pattern.compile("(?i)(first|last|full)?_?name|email|phone|password|token"
            + "|secret|company|line_?\\d|street\\w*|(post(al)?|zip)_?code|zip|city|region");

    /** Matches an address and everything in it, except the country, which orders and events show too. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)address(?!\\.country$)");

    /** Also matches the unknown fields that a caller may try, such as {@code cardNumber}. */
    private static final Pattern PAYMENT = Pattern.compile("(?i)payment_?method|card");

    private static final Pattern INDEX = Pattern.compile("\\[\\d*]");

    private SafeValues() {}

    private static boolean isHidden(String field, @Nullable Object value) {
        String last = INDEX.matcher(field.substring(field.lastIndexOf('.') + 1)).replaceAll("");
        return PERSONAL.matcher(last).matches()
                || ADDRESS.matcher(field).find()
                || (PAYMENT.matcher(field).find() && CardNumbers.mayBeIn(String.valueOf(value)));
    }

    /** As it stands in {@code value}: numbers and booleans as they are, everything else as text, null for personal data. */
    static @Nullable Object value(String field, @Nullable Object value) {
        if (value == null || isHidden(field, value)) {
            return null;
        }
        String text = value.toString();
        boolean plain = value instanceof Boolean || value instanceof Number && text.length() <= LONGEST;
        return plain ? value : cut(text);
    }

    /** The end of a sentence, {@code " but was …"}; nothing for personal data. */
    public static String butWas(String field, @Nullable Object value) {
        if (isHidden(field, value)) {
            return "";
        }
        boolean plain = value == null || value instanceof Number || value instanceof Boolean;
        String text = cut(String.valueOf(value));
        return " but was " + (plain ? text : '"' + text + '"');
    }

    /** At most 100 characters. */
    public static String cut(String text) {
        return cut(text, LONGEST);
    }

    static String cut(String text, int longest) {
        int characters = text.codePointCount(0, text.length());
        return characters <= longest ? text : text.substring(0, text.offsetByCodePoints(0, longest)) + "…";
    }
}
