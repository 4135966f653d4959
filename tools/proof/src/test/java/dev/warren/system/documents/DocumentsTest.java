package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DocumentsTest {

    @Test
    void the_openapi_document_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.OPENAPI, OpenApi.text());
    }

    @Test
    void the_asyncapi_document_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.ASYNCAPI, ShopMessages.asyncApi());
    }

    @Test
    void the_list_of_settings_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.CONFIGURATION, Configuration.text());
    }

    @Test
    void what_editors_know_of_the_runtimes_settings_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.HINTS, Configuration.hints());
    }

    @Test
    void what_a_deployment_is_told_of_each_service_is_the_generated_one() throws IOException {
        for (var file : Deployment.texts(Path.of("../..")).entrySet()) {
            assertUpToDate(file.getKey(), file.getValue());
        }
    }

    /** Only settings records describe themselves. A wrong clock is for tests alone. */
    @Test
    void what_is_read_past_the_settings_records_is_on_their_list_too() throws IOException {
        var read = Pattern.compile(
                "@Value\\(\"\\$\\{(?!micronaut\\.|info\\.|warren\\.clock-offset)([a-z.-]+)|\"(WARREN_(?!TEST_)[A-Z_]+)");
        String page = Configuration.text();
        for (Path file : Sources.ofProduct()) {
            assertThat(read.matcher(Files.readString(file)).results())
                    .as("%s reads what %s does not name", file, DocumentsCommand.CONFIGURATION)
                    .allMatch(it -> page.contains(it.group(it.group(1) == null ? 2 : 1)));
        }
    }

    @Test
    void every_body_has_an_example_that_is_what_its_schema_says() {
        var contract = new Contract(Yaml.read(DocumentsTest.class.getResource("/openapi.yaml")));
        var schemas = contract.operations().stream()
                .flatMap(operation -> operation.bodies().stream())
                .map(contract::named)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(schemas).contains("/components/schemas/OrderRequest", "/components/schemas/Problem");
        for (String schema : schemas) {
            var examples = contract.schema(schema).path("examples");
            assertThat(examples)
                    .as("examples of %s: add one to examples.yaml", schema)
                    .isNotEmpty();
            for (var example : examples) {
                assertThat(contract.errors(schema, example.toString()))
                        .as(schema)
                        .isEmpty();
            }
        }
    }

    private static void assertUpToDate(Path document, String generated) throws IOException {
        assertThat(Files.readString(Path.of("../..").resolve(document)))
                .as("%s is up to date; otherwise: ./warren documents, then read what it changed", document)
                .isEqualTo(generated);
    }
}
