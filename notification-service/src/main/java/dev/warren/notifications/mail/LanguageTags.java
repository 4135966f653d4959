package dev.warren.notifications.mail;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lookup of RFC 4647. That of {@link java.util.Locale} compiles a pattern for every available tag. */
final class LanguageTags {

    private LanguageTags() {}

    /** Returns the tag and its shorter forms, such as {@code de-CH} and {@code de}. */
    static List<String> fallbacks(String tag) {
        var tags = new ArrayList<String>();
        for (int end = tag.length(); end > 0; end = tag.lastIndexOf('-', end - 1)) {
            tags.add(tag.substring(0, end));
        }
        return tags;
    }

    static String language(String tag) {
        return fallbacks(tag).getLast();
    }

    static <T> Optional<T> lookUp(@Nullable String tag, Map<String, T> available) {
        return tag == null
                ? Optional.empty()
                : fallbacks(tag).stream()
                        .map(available::get)
                        .filter(Objects::nonNull)
                        .findFirst();
    }
}
