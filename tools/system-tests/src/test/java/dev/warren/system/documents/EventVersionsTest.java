package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists the places that a new version of an event would miss, because they name a version as text. */
class EventVersionsTest {

    private static final Path PROJECT = Path.of("../..");
    private static final Pattern LITERAL = Pattern.compile("\"([a-z.-]+\\.v\\d+)\"");
    private static final Pattern WORD = Pattern.compile("([a-z.-]+\\.v\\d+)");

    /** These mean one version for ever: they write its JSON, describe a past release, or show an example. */
    private static final Set<String> ANY_VERSION = Set.of(
            "Damage.java",
            "DescribedService.java",
            "OrderMessages.java",
            "PersonalEvents.java",
            "Shop.java",
            "TourController.java",
            "Upgrade.java",
            "tour-letters.js");

    /** These cannot match by class. OrderRows stores one version, which would drop the new fields of the next. */
    private static final Set<String> NEWEST_VERSION = Set.of("OrderRows.java", "order-steps.js");

    @Test
    void the_shop_and_its_tools_match_events_by_class() throws IOException {
        var problems = new ArrayList<String>();
        for (Path file : sources()) {
            String name = file.getFileName().toString();
            if (NEWEST_VERSION.contains(name)) {
                problems.addAll(outdated(file, LITERAL));
            } else if (!ANY_VERSION.contains(name)) {
                named(file, LITERAL)
                        .forEach(type -> problems.add("%s names %s. Use ShopEvents.isA or ShopEvents.versionsOf"
                                .formatted(PROJECT.relativize(file), type.name())));
            }
        }

        assertThat(problems).isEmpty();
    }

    @Test
    void the_templates_consume_the_newest_versions() throws IOException {
        var problems = new ArrayList<String>();
        for (Path template : list("examples")) {
            if (Files.exists(template.resolve("service.yml"))) {
                problems.addAll(outdated(template.resolve("service.yml"), WORD));
            }
        }

        assertThat(problems).as("update each template's description and code").isEmpty();
    }

    private static List<Path> sources() throws IOException {
        return Stream.concat(Sources.ofProduct().stream(), list("order-service/src/main/resources/page").stream())
                .filter(it -> it.toString().endsWith(".java") || it.toString().endsWith(".js"))
                .filter(it -> !it.startsWith(PROJECT.resolve("library")))
                .filter(it -> !it.startsWith(PROJECT.resolve("events-schema")))
                .toList();
    }

    private static List<Path> list(String folder) throws IOException {
        try (var files = Files.list(PROJECT.resolve(folder))) {
            return files.sorted().toList();
        }
    }

    private static List<String> outdated(Path file, Pattern pattern) throws IOException {
        List<EventType> named = named(file, pattern);
        return named.stream()
                .map(ShopEvents::newest)
                .filter(newest -> !named.contains(newest))
                .map(newest -> PROJECT.relativize(file) + " lacks " + newest.name())
                .toList();
    }

    private static List<EventType> named(Path file, Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .flatMap(it -> ShopEvents.find(it.group(1)).stream())
                .distinct()
                .toList();
    }
}
