package dev.warren.system.timings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.warren.system.documents.OpenApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A new route or command breaks these rules, so they are not among the tests that run only when the lab changes. */
class TimingsTest {

    private static final List<String> NAMES =
            TimingsCommand.rows().map(Row::name).toList();

    @Test
    void every_route_has_a_row_or_a_reason() throws IOException {
        var routes = new ArrayList<String>();
        new YAMLMapper()
                .readTree(OpenApi.text())
                .get("paths")
                .forEachEntry((path, operations) -> operations
                        .fieldNames()
                        .forEachRemaining(method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path)));
        List<String> requests = NAMES.stream()
                .map(name -> name.replaceFirst("^(\\S+ [^ ?]+).*", "$1"))
                .toList();

        assertThat(routes)
                .filteredOn(route -> requests.stream().noneMatch(request -> reaches(request, route, routes)))
                .as("the routes without a row in RouteRows or FeedRows")
                .containsExactlyInAnyOrderElementsOf(RouteRows.LEFT_OUT.keySet());
    }

    /** {@code GET /orders/waiting} is no request for {@code GET /orders/{id}}. */
    private static boolean reaches(String request, String route, List<String> routes) {
        return routes.contains(request)
                ? request.equals(route)
                : request.matches(route.replaceAll("\\{\\w+}", "[^/]+"));
    }

    @Test
    void every_command_has_a_row_or_a_reason() throws IOException {
        // DocumentsTest keeps this page equal to the command line.
        List<String> commands = Files.readAllLines(Path.of("../../docs/reference/commands.md")).stream()
                .filter(line -> line.startsWith("## warren "))
                .map(line -> line.substring("## warren ".length()))
                .toList();

        assertThat(commands)
                .isNotEmpty()
                .filteredOn(
                        command -> NAMES.stream().noneMatch(name -> (name + " ").startsWith("warren " + command + " ")))
                .as("the commands without a row in CommandRows")
                .isSubsetOf(CommandRows.LEFT_OUT.values().stream()
                        .flatMap(List::stream)
                        .toList());
    }
}
