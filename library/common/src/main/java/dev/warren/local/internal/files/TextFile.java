package dev.warren.local.internal.files;

import static java.nio.charset.CodingErrorAction.REPLACE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.local.errors.LocalException;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.Charsets;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a text file in UTF-8, or in UTF-16 with a byte order mark, and with any line endings. Holds one line in memory
 * at a time.
 */
public record TextFile(Path path) {

    /** In characters; as much as a message may hold in bytes. */
    static final int LONGEST_LINE = 16 * 1024 * 1024;

    /** Replaces bytes that cannot be decoded. No text contains it, but UTF-16 that is read as UTF-8 does. */
    public static final String UNREADABLE = "\0";

    /** Each of several joined files can begin with one. Within a line, the character is data. */
    private static final Pattern BYTE_ORDER_MARKS = Pattern.compile("^\uFEFF+");

    /**
     * Passes each line that is not blank, without blanks around it, and its number, which counts from 1.
     *
     * @throws LocalException {@code NO_SUCH_FILE}, or {@code FILE_UNREADABLE} with the line and the reason
     */
    public void each(ObjIntConsumer<String> lines) {
        eachIndented((line, number) -> lines.accept(line.strip(), number));
    }

    void eachIndented(ObjIntConsumer<String> lines) {
        requireFile();
        int number = 0;
        try (var reader = open(UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                String text = BYTE_ORDER_MARKS.matcher(line).replaceFirst("").stripTrailing();
                if (text.contains(UNREADABLE)) {
                    throw unreadable(number, "is not UTF-8 text. Save the file as UTF-8.", null);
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

    /**
     * Opens the file. The caller must refuse a line that contains {@link #UNREADABLE}.
     *
     * @param encoding applies unless the file has a byte order mark
     */
    public BufferedReader open(Charset encoding) throws IOException {
        var bytes = BOMInputStream.builder()
                .setPath(path)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        var decoder = Charsets.toCharset(bytes.getBOMCharsetName(), encoding)
                .newDecoder()
                .onMalformedInput(REPLACE)
                .onUnmappableCharacter(REPLACE)
                .replaceWith(UNREADABLE);
        return new BufferedReader(new Bounded(new InputStreamReader(bytes, decoder)));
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
