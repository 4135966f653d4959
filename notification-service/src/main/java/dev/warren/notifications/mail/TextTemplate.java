package dev.warren.notifications.mail;

import static java.util.stream.Collectors.joining;

import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A text with {@code {placeholders}}. */
record TextTemplate(String text) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");

    /** @throws IllegalArgumentException if the text has a placeholder that is not among the known ones */
    static TextTemplate of(String text, Set<String> known) {
        for (var placeholder : PLACEHOLDER.matcher(text).results().toList()) {
            if (!known.contains(placeholder.group(1))) {
                throw new IllegalArgumentException("An email template may use only the placeholders %s but contains %s"
                        .formatted(known, placeholder.group()));
            }
        }
        return new TextTemplate(text);
    }

    /** Replaces all placeholders in one pass, so that a value is never taken for a template. */
    String fill(Map<String, String> values) {
        return PLACEHOLDER
                .matcher(text)
                .replaceAll(placeholder -> Matcher.quoteReplacement(values.get(placeholder.group(1))));
    }

    /** Fills a template that stands within a line. */
    String words(Map<String, String> values) {
        return fill(values).strip();
    }

    /** Ends with one line break, whether the editor added none or several. */
    String lines(Map<String, String> values) {
        return fill(values).stripTrailing() + "\n";
    }

    /** Removes each line that has placeholders, all of which are empty. */
    TextTemplate withoutEmptyLines(Map<String, String> values) {
        return new TextTemplate(
                text.lines().filter(line -> !isEmpty(line, values)).collect(joining("\n")));
    }

    private static boolean isEmpty(String line, Map<String, String> values) {
        var placeholders = PLACEHOLDER.matcher(line).results().toList();
        return !placeholders.isEmpty() && placeholders.stream().allMatch(it -> "".equals(values.get(it.group(1))));
    }
}
