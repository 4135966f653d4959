package dev.warren.system.commands;

import dev.warren.local.errors.LocalException;
import dev.warren.system.commands.Logs.LogLine;
import dev.warren.system.launcher.RotatingLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The log of one instance, read line by line while it grows and is rotated. For one thread. */
final class LogFile implements AutoCloseable {

    private static final int BLOCK = 256 * 1024;

    private final Path path;
    private final String instance;
    private final @Nullable String wanted;
    private final RotatingLog bytes;
    private final byte[] block = new byte[BLOCK];

    /** One character for each byte, because a block can end within a character. */
    private final StringBuilder buffer = new StringBuilder();

    /** Where the next line begins in the buffer. */
    private int position;

    private @Nullable LogLine before;
    private @Nullable LogLine next;

    /**
     * @param wanted an ASCII text, without which an entry may be left out; null to read every line
     * @throws LocalException {@code LOG_UNREADABLE}
     */
    LogFile(Path path, String instance, @Nullable String wanted) {
        this.path = path;
        this.instance = instance;
        this.wanted = wanted;
        try {
            this.bytes = RotatingLog.fromStart(path);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the next line without taking it, or empty as long as there is no whole one. */
    Optional<LogLine> peek() {
        if (next == null && line() instanceof String text) {
            next = LogLine.after(before, instance, text);
            if (wanted != null && next.hasTime() && !text.contains(wanted)) {
                skipEntriesWithout(wanted);
            }
        }
        return Optional.ofNullable(next);
    }

    LogLine take() {
        LogLine taken = peek().orElseThrow();
        before = taken;
        next = null;
        return taken;
    }

    /** Moves to the last entry of the buffer that begins before the text. Searching is far cheaper than parsing lines. */
    private void skipEntriesWithout(String text) {
        int found = buffer.indexOf(text, position);
        int end = found < 0 ? buffer.length() : found + text.length();
        while (end > position) {
            int start = buffer.lastIndexOf("\n", end - 1) + 1;
            if (LogLine.after(null, instance, buffer.substring(start, end)).hasTime()) {
                position = start;
                return;
            }
            end = start - 1;
        }
    }

    private @Nullable String line() {
        int end = buffer.indexOf("\n", position);
        while (end < 0) {
            buffer.delete(0, position);
            position = 0;
            int length = buffer.length();
            if (!readBlock()) {
                return null;
            }
            end = buffer.indexOf("\n", length);
        }
        byte[] line = buffer.substring(position, end).getBytes(StandardCharsets.ISO_8859_1);
        position = end + 1;
        return new String(line, StandardCharsets.UTF_8);
    }

    private boolean readBlock() {
        try {
            int count = bytes.read(block);
            if (count > 0) {
                buffer.append(new String(block, 0, count, StandardCharsets.ISO_8859_1));
            }
            return count > 0;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private LocalException unreadable(IOException e) {
        return new LocalException("LOG_UNREADABLE", path + " cannot be read: " + e.getMessage(), e);
    }

    @Override
    public void close() {
        try {
            bytes.close();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }
}
