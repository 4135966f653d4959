package dev.warren.orders.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.orders.page.PageController.Asset;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What can be said of the page without a browser. */
class PageFilesTest {

    private static final Path FOLDER = Path.of("src/main/resources/page");
    private static final String SHARED = "console/";
    private static final int MOST_BYTES = 300_000;

    @Test
    void every_part_that_is_named_is_there_and_every_part_is_named() throws IOException {
        Set<String> named = parts();

        assertThat(files("").stream().map(it -> it.getFileName().toString()))
                .containsExactlyInAnyOrderElementsOf(
                        named.stream().filter(it -> !it.startsWith(SHARED)).toList());
        assertThat(named).contains(SHARED + "dead-letters.js", SHARED + "queues.js", SHARED + "warren.css");
    }

    @Test
    void the_consoles_own_routes_cannot_be_switched_on() {
        // Its controller requires this class.
        assertThatThrownBy(() -> Class.forName("dev.warren.micronaut.WarrenTemplate"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void nothing_is_from_elsewhere_and_nothing_stands_inline() throws IOException {
        assertThat(text("index.html"))
                .doesNotContainPattern("https?:|//|<style|\\sstyle=|\\son[a-z]+=|<script(?![^>]*src=)");
        for (Path style : files("css")) {
            assertThat(Files.readString(style)).as(style.toString()).doesNotContainPattern("https?:|@import|url\\(");
        }
    }

    @Test
    void text_never_becomes_markup_or_code() {
        for (String part : parts()) {
            assertThat(text(part))
                    .as(part)
                    .doesNotContainPattern(
                            "innerHTML|outerHTML|insertAdjacentHTML|document\\.write|\\beval\\(|new Function");
        }
    }

    @Test
    void the_whole_page_weighs_300_kilobytes_at_most() {
        int bytes = parts().stream().mapToInt(it -> asset(it).bytes().length).sum();
        assertThat(bytes).isLessThanOrEqualTo(MOST_BYTES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "..",
                "../application.yml",
                "%2e%2e",
                "none.js",
                "page.js/",
                "./page.js",
                "page.class",
                "page"
            })
    void what_is_no_part_of_the_page_is_not_found(String name) {
        assertThat(Asset.find(Asset.OWN, name)).isEmpty();
        assertThat(Asset.find(Asset.CONSOLE, name)).isEmpty();
    }

    private static Set<String> found(String text, String pattern) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.toSet());
    }

    private static Set<Path> files(String ending) throws IOException {
        try (Stream<Path> all = Files.list(FOLDER)) {
            return all.filter(it -> it.toString().endsWith(ending)).collect(Collectors.toSet());
        }
    }

    /** Returns the files that the page loads, directly or through imports, by their path below {@code page/}. */
    private static Set<String> parts() {
        var parts = new TreeSet<String>();
        var unread = new ArrayDeque<>(Set.of("index.html"));
        while (!unread.isEmpty()) {
            String part = unread.pop();
            if (parts.add(part)) {
                String folder = part.startsWith(SHARED) ? SHARED : "";
                found(text(part), "(?:(?:href|src)=\"page/|from \"\\./)([^\"]+)\"")
                        .forEach(it -> unread.add(folder + it));
            }
        }
        return parts;
    }

    private static Asset asset(String part) {
        return (part.startsWith(SHARED)
                        ? Asset.find(Asset.CONSOLE, part.substring(SHARED.length()))
                        : Asset.find(Asset.OWN, part))
                .orElseThrow(() -> new AssertionError("The page loads " + part + ", which does not exist"));
    }

    private static String text(String part) {
        return new String(asset(part).bytes(), StandardCharsets.UTF_8);
    }
}
