package dev.warren.system.production;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The operator's settings: lines of {@code NAME=value} or {@code SERVICE.NAME=value}. Unlike Compose's env files, it has
 * no quoting and no substitution, so a password needs no escaping.
 *
 * @param values by the text before the equals sign; an empty value is left out
 * @param written the text before the equals sign of every line, also of one with an empty value
 */
record SettingsFile(Map<String, String> values, Set<String> written) {

    static final String NAME = "production/settings.conf";

    private static final Pattern LINE = Pattern.compile("(?s)((?:[a-z][a-z0-9-]*\\.)?[A-Z][A-Z0-9_]*)[ \\t]*=(.*)");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\uFEFF\\u200B\\u2028\\u2029]|^\\p{Z}|\\p{Z}$");

    /** @throws LocalException {@code SETTINGS_INVALID} with every wrong line, but no value, because it may be a secret */
    static SettingsFile read(Path file) {
        var values = new LinkedHashMap<String, String>();
        var firstLines = new HashMap<String, Integer>();
        var problems = new ArrayList<String>();
        new TextFile(file).each((line, number) -> {
            if (line.startsWith("#")) {
                return;
            }
            Matcher setting = LINE.matcher(line);
            if (!setting.matches()) {
                problems.add("Line %s is not a setting. Write NAME=value with the name in capital letters and nothing"
                                .formatted(number)
                        + " before it, or begin the line with #.");
                return;
            }
            String name = setting.group(1);
            String value = setting.group(2).strip();
            Integer first = firstLines.putIfAbsent(name, number);
            if (first != null) {
                problems.add("%s is set on line %s and again on line %s. Remove one.".formatted(name, first, number));
            } else if (INVISIBLE.matcher(value).find()) {
                problems.add("%s on line %s has an invisible character, such as a tab. Type the value again."
                        .formatted(name, number));
            } else if (!value.isEmpty()) {
                values.put(name, value);
            }
        });
        refuseIfAny(problems);
        return new SettingsFile(values, firstLines.keySet());
    }

    /** Gives the file those of the other settings that have this prefix. Its other lines and comments stay. */
    static void override(String prefix, Path file, SettingsFile other) throws IOException {
        SettingsFile present = read(file);
        List<String> changed = other.values.keySet().stream()
                .filter(name -> name.startsWith(prefix) && !other.get(name).equals(present.get(name)))
                .sorted()
                .toList();
        if (!changed.isEmpty()) {
            Stream<String> kept =
                    new TextFile(file).read().lines().filter(line -> !changed.contains(line.split("=", 2)[0].strip()));
            Stream<String> added = changed.stream().map(name -> name + "=" + other.get(name));
            Files.write(file, Stream.concat(kept, added).toList());
        }
    }

    static void refuseIfAny(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new LocalException(
                    "SETTINGS_INVALID",
                    "nothing was started or changed. Correct %s:%n- %s".formatted(NAME, String.join("\n- ", problems)));
        }
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns an empty text if it is not set. */
    String get(String name) {
        return values.getOrDefault(name, "");
    }

    /** Returns the settings that name no service. */
    Map<String, String> general() {
        var general = new LinkedHashMap<>(values);
        general.keySet().removeIf(name -> name.contains("."));
        return general;
    }

    /** Returns the settings that name this service, without that prefix. */
    Map<String, String> onlyFor(String service) {
        var own = new LinkedHashMap<String, String>();
        values.forEach((name, value) -> {
            if (name.startsWith(service + ".")) {
                own.put(name.substring(service.length() + 1), value);
            }
        });
        return own;
    }

    @Override
    public String toString() {
        return "SettingsFile" + values.keySet();
    }
}
