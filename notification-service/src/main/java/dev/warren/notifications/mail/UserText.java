package dev.warren.notifications.mail;

import java.text.Bidi;
import java.util.regex.Pattern;

/** Keeps a name, a SKU or other text of a user from changing how the rest of an email is read. */
final class UserText {

    /** The embeddings, overrides and isolates of UAX #9, which last until they are closed. */
    private static final Pattern DIRECTION_CONTROLS = Pattern.compile("[\\u202A-\\u202E\\u2066-\\u2069]");

    private static final Pattern LINE_BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

    private static final char ISOLATE = 0x2068;
    private static final char END_ISOLATE = 0x2069;

    private UserText() {}

    /** Returns the text as one line without direction controls. */
    static String plain(String text) {
        return LINE_BREAKS
                .matcher(DIRECTION_CONTROLS.matcher(text).replaceAll(""))
                .replaceAll(" ");
    }

    /**
     * Returns the text for use within a line. A word in Hebrew or Arabic would pull a following number to its other
     * side, so such text is isolated. Other text is not, because some mail programs show isolates as boxes.
     */
    static String isolated(String text) {
        String plain = plain(text);
        return Bidi.requiresBidi(plain.toCharArray(), 0, plain.length()) ? ISOLATE + plain + END_ISOLATE : plain;
    }

    /**
     * Puts an invisible space into each start of an encoded word (RFC 2047), which mail programs would decode. Encoding
     * the whole value is not enough, because some programs decode twice.
     */
    static String inHeader(String text) {
        return text.replace("=?", "=\u200B?");
    }
}
