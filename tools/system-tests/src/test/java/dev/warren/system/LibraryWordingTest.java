package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users of the published modules have neither this repository nor the shop, so no remedy may depend on them. */
@Tag("slow")
class LibraryWordingTest {
    private static final Path PROJECT = Path.of("../..");

    private static final Pattern REPOSITORY = Pattern.compile("(?<!\\.)\\./warren\\b|\\bwarren (up|down)\\b"
            + "|docker[ -]compose |compose\\.yaml|\\bmvnw\\b|(?<![\\w/.])(deploy|docs)/");

    private static final Pattern SHOP = Pattern.compile("\\b(order|user|payment|notification)-service\\b|\\bthe shop\\b"
            + "|\\bWARREN_(AMQP|JDBC)_|\\b(ORDERS|USERS|PAYMENTS|NOTIFICATIONS)_[A-Z]");

    private static final Pattern COMMENT = Pattern.compile("(?ms)^\\s*(/\\*.*?\\*/|//[^\\n]*)");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

    @Test
    void neither_code_nor_javadoc_refers_to_the_commands_and_files_of_this_repository() throws IOException {
        var found = new ArrayList<String>();
        for (Path source : sources()) {
            found.addAll(matches(REPOSITORY, source, text(source)));
        }

        assertThat(found).isEmpty();
    }

    /** Javadoc may use the shop as an example. */
    @Test
    void no_string_names_the_services_and_variables_of_the_shop() throws IOException {
        var found = new ArrayList<String>();
        for (Path source : sources()) {
            found.addAll(matches(SHOP, source, COMMENT.matcher(text(source)).replaceAll("")));
        }

        assertThat(found).isEmpty();
    }

    private static List<Path> sources() {
        List<Path> sources = Stream.of("library", "events-schema")
                .flatMap(folder -> filesOutsideTarget(PROJECT.resolve(folder).toFile()))
                .filter(file -> file.toString().matches(".*/src/main/.*\\.java"))
                .toList();
        assertThat(sources).isNotEmpty();
        return sources;
    }

    /** The tests of other modules delete files in {@code target} meanwhile, which would fail {@link Files#walk}. */
    private static Stream<Path> filesOutsideTarget(File file) {
        File[] children = file.listFiles(it -> !it.getName().equals("target"));
        return children == null
                ? Stream.of(file.toPath())
                : Stream.of(children).flatMap(LibraryWordingTest::filesOutsideTarget);
    }

    private static String text(Path source) throws IOException {
        return CONCATENATION.matcher(Files.readString(source)).replaceAll("");
    }

    private static List<String> matches(Pattern pattern, Path source, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> PROJECT.relativize(source) + ": " + match.group())
                .toList();
    }
}
