package dev.warren.notifications.mail;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.warren.notifications.domain.Topic;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names of the template files, and the placeholders that each may use. */
final class TemplateFiles {

    static final String LAYOUT = "layout.html";

    private static final Map<String, Set<String>> PLACEHOLDERS = placeholders();

    private TemplateFiles() {}

    /** Returns the files that every language has, in alphabetical order. */
    static Set<String> names() {
        return PLACEHOLDERS.keySet();
    }

    /** Returns null if no template has this name. */
    static @Nullable Set<String> placeholders(String file) {
        return PLACEHOLDERS.get(Phrase.isRefusalFile(file) ? Phrase.REFUSED.file() : file);
    }

    private static Map<String, Set<String>> placeholders() {
        var ofPhrase = Set.of("name", "order", "reference", "date", "total");
        var withPhrases = plus(ofPhrase, "payment", "reason", "refund", "shipment");
        var ofEmail = plus(withPhrases, "referenceline", "items", "taxes", "address", "tracking");
        var files = new TreeMap<String, Set<String>>();
        for (Topic.Kind kind : Topic.Kind.values()) {
            files.put(kind + ".subject.txt", ofEmail);
        }
        for (Markup markup : Markup.values()) {
            for (Topic.Kind kind : Topic.Kind.values()) {
                files.put(markup.file(kind.toString()), ofEmail);
            }
            files.put(markup.file("reference"), Set.of("reference"));
            files.put(markup.file("item"), Set.of("quantity", "item", "sku", "price", "discount"));
            files.put(markup.file("shipped-item"), Set.of("quantity", "item", "sku"));
            files.put(markup.file("tax"), Set.of("rate", "net", "tax", "gross"));
            files.put(markup.file("address"), Set.of("lines"));
            files.put(markup.file("tracking"), Set.of("carrier", "number", "url"));
        }
        files.put(LAYOUT, plus(ofEmail, "subject", "content"));
        for (Phrase phrase : Phrase.values()) {
            files.put(phrase.file(), phrase == Phrase.DISCOUNT ? Set.of("amount") : ofPhrase);
        }
        return Collections.unmodifiableMap(files);
    }

    private static Set<String> plus(Set<String> placeholders, String... more) {
        return Stream.concat(placeholders.stream(), Stream.of(more)).collect(toUnmodifiableSet());
    }
}
