package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DependencyInternalsTest {

    private static final Pattern INTERNAL =
            Pattern.compile("com\\.rabbitmq\\.client\\.impl\\.|org\\.postgresql\\.(core|jdbc)\\.");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?:amqp-client|pgjdbc) \\| `([^|]+)` \\|");

    @Test
    void only_the_files_on_the_architecture_page_use_the_internals_of_the_client_and_the_driver() throws IOException {
        var using = new ArrayList<String>();
        for (Path file : Sources.ofProduct()) {
            if (INTERNAL.matcher(Files.readString(file)).find()) {
                using.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        var listed = ROW.matcher(Files.readString(Path.of("../../docs/reference/architecture.md")))
                .results()
                .flatMap(row -> Stream.of(row.group(1).split("`, `")))
                .toList();

        assertThat(using)
                .as("use the public API, or one of the listed files")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(listed);
    }
}
