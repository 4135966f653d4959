package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ShopEvents;
import dev.warren.system.documents.CommandsPage;
import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Checks the manual's layout, links and commands. */
class ManualTest {

    private static final CommandLine WARREN = Launcher.commandLine();
    private static final Path PROJECT = Path.of("../..");
    private static final String INDEX = "docs/README.md";
    private static final Set<String> GENERATED =
            Set.of("docs/reference/commands.md", "docs/reference/configuration.md");
    private static final int MAX_COLUMNS = 120;

    static List<String> pages() throws IOException {
        try (var docs = Files.walk(PROJECT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md"),
                            docs.map(it -> PROJECT.relativize(it).toString()).filter(it -> it.endsWith(".md")))
                    .toList();
        }
    }

    static List<String> writtenPages() throws IOException {
        return pages().stream().filter(page -> !GENERATED.contains(page)).toList();
    }

    @ParameterizedTest
    @MethodSource("writtenPages")
    void its_lines_are_wrapped(String page) throws IOException {
        for (String line : text(page).replaceAll("(?s)```.*?```", "").lines().toList()) {
            if (!line.strip().startsWith("|") && line.strip().contains(" ")) {
                assertThat(line).hasSizeLessThanOrEqualTo(MAX_COLUMNS);
            }
        }
    }

    @Test
    void the_index_links_every_page() throws IOException {
        assertThat(found("]\\(([^)]+)\\)", text(INDEX)))
                .map(link -> "docs/" + link)
                .containsAll(pages().stream()
                        .filter(page -> page.startsWith("docs/") && !page.equals(INDEX))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("pages")
    void its_links_lead_somewhere(String page) throws IOException {
        for (String link : found("]\\((?!http)([^)]+)\\)", text(page))) {
            assertResolves(link, page);
        }
    }

    @Test
    void a_link_in_a_message_or_a_comment_leads_somewhere() throws IOException {
        var links = new TreeSet<String>();
        for (Path source : Sources.ofProduct()) {
            links.addAll(found("(?<![\\w/])(docs/[\\w/-]+\\.md(#[\\w-]+)?)", Files.readString(source)));
        }

        assertThat(links).isNotEmpty().allSatisfy(link -> assertResolves(link, "README.md"));
    }

    @ParameterizedTest
    @MethodSource("pages")
    void its_commands_and_their_options_exist(String page) throws IOException {
        for (String line : found("\\./warren ([a-z].*?)(?:[`#|)>\n]|[.,;:]\\s)", text(page))) {
            var command = WARREN;
            for (String word : line.strip().split(" +", -1)) {
                if (word.startsWith("--")) {
                    assertThat(command.getCommandSpec().optionsMap().keySet())
                            .as("%s in %s", line, page)
                            .contains(word);
                } else if (!command.getSubcommands().isEmpty()) {
                    command = command.getSubcommands().get(word);
                    assertThat(command).as("%s in %s", line, page).isNotNull();
                }
            }
        }
    }

    @Test
    void the_page_of_commands_is_their_help() throws IOException {
        assertThat(text("docs/reference/commands.md"))
                .as("run ./warren documents")
                .isEqualTo(CommandsPage.text(WARREN.getCommandSpec()));
    }

    @Test
    void every_event_is_in_the_table() throws IOException {
        assertThat(text("docs/shop/events.md"))
                .contains(ShopEvents.types().stream()
                        .map(type -> ShopEvents.newest(type).name())
                        .toList());
    }

    private static void assertResolves(String link, String page) throws IOException {
        String[] parts = link.split("#", 2);
        String target = parts[0].isEmpty()
                ? page
                : Path.of(page).resolveSibling(parts[0]).toString();
        assertThat(PROJECT.resolve(target)).as("%s in %s", link, page).exists();
        if (parts.length == 2) {
            assertThat(found("(?m)^#+ (.*)", text(target)))
                    .as("%s in %s", link, page)
                    .map(it -> it.toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\w\\- ]", "")
                            .replace(' ', '-'))
                    .contains(parts[1]);
        }
    }

    private static String text(String page) throws IOException {
        return Files.readString(PROJECT.resolve(page));
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .toList();
    }
}
