package dev.warren.users.storage;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Builds the {@code tsquery} for a typed name. Each typed word must begin a word of the stored name, in any order.
 * A word with punctuation matches either as one word or as its parts.
 */
final class NameQuery {
    /** The SQL function {@code name_words} cuts words to the same length. */
    private static final int LONGEST_WORD = 100;

    private NameQuery() {}

    /**
     * @param plain the result of the SQL function {@code plain_name}
     * @return an empty query, which matches nothing, if the name has only punctuation
     */
    static String of(String plain) {
        List<String> words = Stream.of(plain.split(" "))
                .filter(it -> !withoutPunctuation(it).isEmpty())
                .toList();
        if (words.isEmpty()) {
            return "";
        }
        return words.stream().map(NameQuery::word).collect(joining(" & ")) + " | "
                + prefix(withoutPunctuation(String.join("", words)));
    }

    private static String word(String word) {
        String parts = Stream.of(word.split("[.-]"))
                .filter(it -> !it.isEmpty())
                .map(NameQuery::prefix)
                .collect(joining(" & "));
        return "(%s | %s)".formatted(parts, prefix(withoutPunctuation(word)));
    }

    private static String withoutPunctuation(String word) {
        return word.replaceAll("[.-]", "");
    }

    private static String prefix(String word) {
        return Stream.of(word.replaceAll("[AE]", ""), word.replace('A', 'a').replace('E', 'e'))
                .flatMap(NameQuery::cases)
                .map(it -> it.substring(
                        0, it.offsetByCodePoints(0, Math.min(LONGEST_WORD, it.codePointCount(0, it.length())))))
                .distinct()
                .map(it -> "'" + it + "':*")
                .collect(joining(" | ", "(", ")"));
    }

    /** A database with the locale C converts only ASCII letters to lower case. */
    private static Stream<String> cases(String word) {
        if (word.matches("\\p{ASCII}*")) {
            return Stream.of(word);
        }
        String lower = word.toLowerCase(Locale.ROOT);
        int second = lower.offsetByCodePoints(0, 1);
        return Stream.of(
                word,
                lower,
                word.toUpperCase(Locale.ROOT),
                lower.substring(0, second).toUpperCase(Locale.ROOT) + lower.substring(second));
    }
}
