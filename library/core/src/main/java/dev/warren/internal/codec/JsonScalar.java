package dev.warren.internal.codec;

import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** A number, a string, a boolean or null, as a message has it. */
public record JsonScalar(boolean isNumber, boolean isString, String text) {
    public static final JsonScalar NULL = new JsonScalar(false, false, "null");

    private static final Pattern NUMBER = Pattern.compile("[+-]?(?:\\d++(?:\\.\\d*+)?|\\.\\d++)(?:[eE][+-]?\\d++)?");

    /** Jackson limits the length of a number, but not that of a string, and parsing takes quadratic time. */
    private static final int MAX_NUMBER_LENGTH = 2_000;

    /** The numbers of decimal digits that a float and a double always keep. */
    private static final int FLOAT_DIGITS = 6;

    private static final int DOUBLE_DIGITS = 15;

    String json() {
        return isString ? TextNode.valueOf(text).toString() : text;
    }

    /** Returns whether it is a finite number, with or without quotes. */
    boolean isNumeric() {
        return (isNumber && Character.isDigit(text.charAt(text.length() - 1)))
                || (text.length() <= MAX_NUMBER_LENGTH
                        && NUMBER.matcher(text.strip()).matches());
    }

    boolean isDecimal() {
        return (text.indexOf('.') >= 0 || hasExponent()) && isNumeric();
    }

    boolean hasContent() {
        return isString && !text.isBlank();
    }

    private boolean hasExponent() {
        return text.indexOf('e') >= 0 || text.indexOf('E') >= 0;
    }

    /** @throws NumberFormatException unless it is numeric */
    public BigDecimal number() {
        return new BigDecimal(text.strip());
    }

    /** Returns whether {@link Double#toString} can have written this number. It never writes 19.90, for example. */
    boolean isWrittenAsDouble() {
        BigDecimal number = number();
        return BigDecimal.valueOf(number.doubleValue()).equals(number);
    }

    /** Jackson converts a decimal to an integer through a double. */
    boolean losesDigitsAsInteger() {
        if (!isDecimal()) {
            return false;
        }
        BigDecimal sent = number().stripTrailingZeros();
        double read = sent.doubleValue();
        return sent.scale() > 0 || Double.isInfinite(read) || new BigDecimal(read).compareTo(sent) != 0;
    }

    /** @param isFloat whether it is read as a float, and not as a double */
    boolean losesDigits(boolean isFloat) {
        if ((!hasExponent() && text.length() <= (isFloat ? FLOAT_DIGITS : DOUBLE_DIGITS)) || !isNumeric()) {
            return false;
        }
        BigDecimal sent = number().stripTrailingZeros();
        double read = isFloat ? sent.floatValue() : sent.doubleValue();
        if (Double.isInfinite(read) || read == 0) {
            return sent.signum() != 0;
        }
        return new BigDecimal(read).subtract(sent).abs().compareTo(sent.ulp()) >= 0;
    }
}
