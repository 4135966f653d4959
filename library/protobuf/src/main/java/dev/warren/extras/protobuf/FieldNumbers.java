package dev.warren.extras.protobuf;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The number that each field has for good, by its path such as {@code order.placed.v2/items/sku}. That of a field that is gone stays taken. */
final class FieldNumbers {

    static final String FILE = "protobuf/field-numbers.txt";

    private static final Pattern LINE = Pattern.compile("(.+/.+) = ([1-9][0-9]{0,3})");

    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    /** Adds those of a file. */
    void read(String text) {
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            var parts = LINE.matcher(line.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException(("Each line of %s must have the form PATH = NUMBER but one was"
                                + " \"%s\". Restore the line from version control.")
                        .formatted(FILE, line));
            }
            Integer number = Integer.valueOf(parts.group(2));
            Integer other = numbers.put(parts.group(1), number);
            if (other != null && !other.equals(number)) {
                throw new IllegalArgumentException(
                        "%s has two field numbers, %s and %s, in %s. Keep the number that was already released."
                                .formatted(parts.group(1), other, number, FILE));
            }
        });
    }

    int of(String path) {
        Integer number = numbers.get(path);
        if (number == null) {
            throw new IllegalArgumentException(("%s has no field number in %s. To assign one, run the main class"
                            + " dev.warren.extras.protobuf.ProtoFiles with the schema directory as its argument.")
                    .formatted(path, FILE));
        }
        return number;
    }

    /** Its number; a new field gets the next of its message. */
    int assign(String path) {
        int highest = numbers.entrySet().stream()
                .filter(it -> message(it.getKey()).equals(message(path)))
                .mapToInt(Map.Entry::getValue)
                .max()
                .orElse(0);
        return numbers.computeIfAbsent(path, same -> highest + 1);
    }

    private static String message(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    String text() {
        var text = new StringBuilder("# Lines are only ever added: what was published is read by these numbers.\n");
        numbers.forEach((path, number) -> text.append(path + " = " + number + "\n"));
        return text.toString();
    }
}
