package dev.warren.local.files;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.local.LocalException;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a text file in UTF-8 or UTF-16, with or without a byte-order mark, and with any line endings. Holds one line in
 * memory at a time.
 */
public record TextFile(Path path) {

    /** In characters; as much as a message may hold in bytes. */
    static final int LONGEST_LINE = 16 * 1024 * 1024;

    /** Stands for bytes that are none of the encoding: Unicode keeps it out of every text. */
    private static final char UNREADABLE = '\uFFFF';

    /** Each of several joined files can begin with one. Within a line, the character is data. */
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("^\uFEFF+");

    /** What is done with a line; its number counts from 1. */
    @FunctionalInterface
    public interface Lines {
        void accept(String line, int number);
    }

    /**
     * Hands out every line that is not blank, without its end and without blanks around it.
     *
     * @throws LocalException {@code NO_SUCH_FILE}, or {@code FILE_UNREADABLE} with the line and the reason
     */
    public void each(Lines lines) {
        eachIndented((line, number) -> lines.accept(line.strip(), number));
    }

    void eachIndented(Lines lines) {
        requireFile();
        int number = 0;
        try (var reader = open()) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                String text = BYTE_ORDER_MARKS.matcher(line).replaceFirst("").stripTrailing();
                if (text.indexOf(UNREADABLE) >= 0 || text.indexOf('\0') >= 0) {
                    throw unreadable(number, "is not UTF-8 or UTF-16 text. Save the file as UTF-8 text.", null);
                }
                if (!text.isEmpty()) {
                    lines.accept(text, number);
                }
            }
        } catch (AccessDeniedException e) {
            throw new LocalException(
                    "FILE_UNREADABLE", "access to %s is denied. Let this user read it.".formatted(path), e);
        } catch (IOException e) {
            throw unreadable(number + 1, "cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * All of a short text, such as a secret, without blanks around it.
     *
     * @throws LocalException as {@link #each}, or {@code FILE_EMPTY}
     */
    public String read() {
        var text = new StringBuilder();
        each((line, number) -> text.append(text.isEmpty() ? "" : "\n").append(line));
        if (text.isEmpty()) {
            throw empty();
        }
        return text.toString();
    }

    /** Like {@link #read}, but each line keeps its indentation. */
    public String readIndented() {
        var text = new StringBuilder();
        eachIndented((line, number) -> text.append(line).append('\n'));
        return text.toString();
    }

    public LocalException empty() {
        return new LocalException("FILE_EMPTY", path + " is empty or contains only blank lines");
    }

    /** @param what is wrong with that line, worded to follow its name */
    public LocalException unreadable(int line, String what, @Nullable Throwable cause) {
        return new LocalException("FILE_UNREADABLE", "line %s of %s %s".formatted(line, path, what), cause);
    }

    private void requireFile() {
        if (!Files.exists(path)) {
            throw new LocalException("NO_SUCH_FILE", "there is no file " + path);
        }
        if (Files.isDirectory(path)) {
            throw new LocalException("FILE_UNREADABLE", path + " is a folder. Specify a file.");
        }
    }

    private BufferedReader open() throws IOException {
        var bytes = new BufferedInputStream(Files.newInputStream(path));
        var decoder = charset(bytes)
                .newDecoder()
                .onMalformedInput(REPLACE)
                .onUnmappableCharacter(REPLACE)
                .replaceWith(String.valueOf(UNREADABLE));
        return new BufferedReader(new Bounded(new InputStreamReader(bytes, decoder)));
    }

    /** By its byte-order mark, or because every text that commands read begins with a character of ASCII. */
    public static Charset charset(InputStream bytes) throws IOException {
        bytes.mark(2);
        int first = bytes.read();
        int second = bytes.read();
        bytes.reset();
        boolean big = first == 0xFE && second == 0xFF || first == 0 && second > 0;
        boolean little = first == 0xFF && second == 0xFE || first > 0 && second == 0;
        return big ? UTF_16BE : little ? UTF_16LE : UTF_8;
    }

    /** Fails before a line fills the memory, as one of a file without lines would. */
    private static final class Bounded extends FilterReader {

        private int length;

        private Bounded(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int count) throws IOException {
            int read = super.read(buffer, offset, count);
            for (int i = offset; i < offset + read; i++) {
                length = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : length + 1;
            }
            if (length > LONGEST_LINE) {
                throw new IOException("the line is longer than %s characters".formatted(LONGEST_LINE));
            }
            return read;
        }
    }
}
