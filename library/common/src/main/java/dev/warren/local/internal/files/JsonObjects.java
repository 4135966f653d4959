package dev.warren.local.internal.files;

import dev.warren.local.errors.LocalException;
import java.util.function.ObjIntConsumer;

/**
 * Splits a file into the texts of its outermost JSON objects, whether they are on one line each, indented or in an array.
 * A JSON parser cannot do this, because it refuses commas between objects that are not in an array.
 */
final class JsonObjects {

    private final TextFile file;
    private final ObjIntConsumer<String> consumer;
    private final StringBuilder object = new StringBuilder();
    private int depth;
    private int openArrays;
    private int firstLine;
    private int lastLine;

    private JsonObjects(TextFile file, ObjIntConsumer<String> consumer) {
        this.file = file;
        this.consumer = consumer;
    }

    /** Passes each object, with its line breaks, and the number of the line on which it starts. */
    static void each(TextFile file, ObjIntConsumer<String> consumer) {
        var objects = new JsonObjects(file, consumer);
        file.eachIndented(objects::read);
        if (objects.depth > 0) {
            throw objects.unfinished();
        }
        if (objects.openArrays > 0) {
            throw file.unreadable(
                    objects.lastLine,
                    "ends an array without its ']'. The file is truncated, or the bracket is missing.",
                    null);
        }
    }

    private void read(String line, int number) {
        if (depth > 0) {
            object.repeat('\n', number - lastLine);
        }
        lastLine = number;
        boolean inString = false;
        boolean escaped = false;
        boolean separated = true;
        for (int i = 0; i < line.length(); i++) {
            char next = line.charAt(i);
            if (depth == 0) {
                if (Character.isWhitespace(next)) {
                    continue;
                }
                if (next == '[' || next == ']' || next == ',') {
                    openArrays += next == '[' ? 1 : next == ']' ? -1 : 0;
                    separated = true;
                    continue;
                }
                if (next != '{' || !separated) {
                    throw unexpected(line, number, i);
                }
                firstLine = number;
            }
            object.append(next);
            if (inString) {
                inString = escaped || next != '"';
                escaped = !escaped && next == '\\';
            } else if (next == '"') {
                inString = true;
            } else if (next == '{') {
                depth++;
            } else if (next == '}' && --depth == 0) {
                consumer.accept(object.toString(), firstLine);
                object.setLength(0);
                separated = false;
            }
        }
        if (inString) {
            throw file.unreadable(
                    number, "ends in the middle of a string. The file is truncated, or a quote is missing.", null);
        }
        if (object.length() > TextFile.LONGEST_LINE) {
            throw unfinished();
        }
    }

    private LocalException unexpected(String line, int number, int index) {
        String problem = line.contains("\"\"specversion\"\"")
                ? "has doubled quotes, probably from a spreadsheet program. Save the file with a text editor, or"
                        + " record the events again."
                : EventFile.NO_EVENT + "unexpected '%s' at character %s".formatted(line.charAt(index), index + 1);
        return file.unreadable(number, problem, null);
    }

    private LocalException unfinished() {
        return file.unreadable(
                firstLine,
                "starts an event that does not end. The file is truncated, or a closing brace is missing.",
                null);
    }
}
