package dev.warren.system.text;

import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Writes the characters with which users' text could reverse or break a line as JSON escapes, so that JSON output keeps
 * its value. Thread-safe.
 */
public final class TerminalWriter extends PrintWriter {

    /** The C1 controls, the line and paragraph separators, and the embeddings, overrides and isolates of UAX #9. */
    private static final Pattern UNSAFE = Pattern.compile("[\\x80-\\x9F\\u2028-\\u202E\\u2066-\\u2069]");

    public TerminalWriter(PrintWriter target) {
        super(target, true);
    }

    @Override
    public void write(String text, int offset, int length) {
        String safe = UNSAFE.matcher(text.substring(offset, offset + length))
                .replaceAll(
                        it -> "\\\\u" + HexFormat.of().toHexDigits(it.group().charAt(0)));
        super.write(safe, 0, safe.length());
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character));
    }
}
