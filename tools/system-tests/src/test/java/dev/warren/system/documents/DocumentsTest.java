package dev.warren.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ShopEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DocumentsTest {

    private static final Path PROJECT = Path.of("../..");

    @Test
    void the_openapi_document_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.OPENAPI, OpenApi.text());
    }

    @Test
    void the_asyncapi_document_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.ASYNCAPI, ShopMessages.asyncApi(PROJECT));
    }

    @Test
    void every_event_has_a_publisher_in_the_asyncapi_document() {
        assertThat(found("\\.says\\.([a-z0-9.-]+)", ShopMessages.asyncApi(PROJECT)))
                .containsAll(ShopEvents.names());
    }

    @Test
    void an_order_need_not_have_the_fields_that_are_omitted_if_null() {
        var order = Yaml.read(OpenApi.text()).at("/components/schemas/OrderView");

        assertThat(order.get("properties").fieldNames()).toIterable().contains("reference", "refusalCode");
        assertThat(order.get("required").toString()).contains("reason").doesNotContain("reference", "refusalCode");
    }

    @Test
    void a_response_that_omits_its_null_fields_has_none_that_is_nullable() throws IOException {
        var schemas = Yaml.read(OpenApi.text()).at("/components/schemas");
        var omitting = new TreeSet<String>();
        for (Path file : Sources.ofProduct()) {
            omitting.addAll(found("Include\\.NON_NULL\\)\\s+(?:public )?record (\\w+)", Files.readString(file)));
        }

        assertThat(omitting)
                .contains("Address")
                .as("add the optional fields to Schemas.OMITTED_IF_NULL")
                .noneMatch(it -> schemas.path(it).toString().contains("\"null\""));
    }

    @Test
    void the_lists_of_a_customers_export_have_their_schemas() {
        var fields = Yaml.read(OpenApi.text()).at("/components/schemas/CustomerData/properties");

        assertThat(fields.findValues("items")).hasSize(5).allMatch(it -> it.has("$ref"));
    }

    @Test
    void a_return_requires_its_idempotency_key() {
        var parameters = Yaml.read(OpenApi.text()).at("/paths/~1orders~1{id}~1returns/post/parameters");

        assertThat(parameters)
                .filteredOn(it -> it.toString().contains("Idempotency-Key"))
                .singleElement()
                .matches(it -> it.path("required").asBoolean());
    }

    @Test
    void no_document_lists_the_constant_for_the_values_of_later_releases() {
        assertThat(OpenApi.text() + ShopMessages.asyncApi(PROJECT))
                .contains("BY_STAFF")
                .doesNotContain("UNRECOGNIZED");
    }

    @Test
    void the_list_of_settings_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.CONFIGURATION, Configuration.text(PROJECT));
    }

    @Test
    void what_editors_know_of_the_runtimes_settings_is_the_generated_one() throws IOException {
        assertUpToDate(DocumentsCommand.HINTS, LibraryConfiguration.hints());
    }

    @Test
    void the_page_of_the_http_api_lists_exactly_the_routes_of_the_openapi_document() throws IOException {
        String page = Files.readString(PROJECT.resolve("docs/reference/http-api.md"));
        String firstCells = String.join(" ", found("(?m)^(\\| `[^|]+)", page.substring(page.indexOf("## Routes"))));
        var routes = new TreeSet<String>();
        for (var path : Yaml.read(OpenApi.text()).get("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                routes.add(operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey());
            }
        }

        assertThat(found("`([^`]+)`", firstCells)).containsExactlyInAnyOrderElementsOf(routes);
    }

    @Test
    void the_page_of_error_codes_has_exactly_those_of_the_library_and_the_services() throws Exception {
        String page = Files.readString(PROJECT.resolve("docs/reference/error-codes.md"));
        // A code counts as listed in the first cell of a row.
        String lists = String.join(" ", found("(?m)^(\\| `[^|]+)", page));
        Set<String> listed = found("`([A-Z_0-9]+)`", lists);
        Set<String> reported = ErrorCodes.inSource();

        assertThat(reported).as("add a row to error-codes.md for each new code").isSubsetOf(listed);
        assertThat(listed)
                .as("remove the code from error-codes.md, or add the way it is reported to ErrorCodes")
                .isSubsetOf(reported);
    }

    @Test
    void the_properties_that_each_starter_reads_are_listed_for_it() throws IOException {
        var spring = new TreeSet<String>();
        var micronaut = new TreeSet<String>();
        for (Path file : Sources.ofProduct()) {
            boolean isOfSpring = file.startsWith(PROJECT.resolve("library/spring-boot"));
            if (isOfSpring || file.toString().matches(".*/(micronaut-starter|console/micronaut)/.*")) {
                String source = Files.readString(file);
                var read = isOfSpring ? spring : micronaut;
                read.addAll(found("(?<!prefix = )\"(warren\\.[a-z.-]*[a-z])\"", source));
                found("property\\(environment, \"([a-z-]+)\"", source).forEach(it -> read.add("warren.console." + it));
                if (source.contains("prefix = \"warren.console\"")) {
                    found("(?m)^ {8}[^.\n]*(?:\\) )?\\w+ (\\w+)(?:,|\\) \\{)$", source.replace("Console.", ""))
                            .forEach(it -> read.add("warren.console."
                                    + it.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT)));
                }
            }
        }
        String page = LibraryConfiguration.starterProperties(PROJECT);

        assertThat(found("(?m)^\\| `(warren\\.[^`]+)`", page))
                .as("the properties in %s", LibraryConfiguration.STARTER_METADATA)
                .isEqualTo(spring);
        assertThat(found("(?m)^\\| `(warren\\.[^`]+)` \\| both", page))
                .as("the properties that are not in LibraryConfiguration.SPRING_ONLY")
                .isEqualTo(micronaut);
    }

    @Test
    void what_a_deployment_is_told_of_each_service_is_the_generated_one() throws IOException {
        for (var file : Deployment.texts(PROJECT).entrySet()) {
            assertUpToDate(file.getKey(), file.getValue());
        }
    }

    /** Only settings records describe themselves. A wrong clock is for tests alone. */
    @Test
    void what_is_read_past_the_settings_records_is_on_their_list_too() throws IOException {
        var read = Pattern.compile(
                "@Value\\(\"\\$\\{(?!micronaut\\.|info\\.|warren\\.clock-offset)([a-z.-]+)|\"(WARREN_(?!TEST_)[A-Z_]+)");
        String page = Configuration.text(PROJECT);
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

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void assertUpToDate(Path document, String generated) throws IOException {
        assertThat(Files.readString(PROJECT.resolve(document)))
                .as("%s is up to date; otherwise: ./warren documents, then read what it changed", document)
                .isEqualTo(generated);
    }
}
