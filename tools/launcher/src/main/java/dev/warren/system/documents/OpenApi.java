package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The OpenAPI document of the whole system. It merges the parts that the compiler generates from each service's
 * controllers into a base document.
 */
public final class OpenApi {

    private static final String PART = "META-INF/swagger/part.yml";

    private OpenApi() {}

    /** Returns the document as YAML. The output is deterministic. */
    public static String text() {
        return Yaml.write(document(parts()));
    }

    static ObjectNode document(List<ObjectNode> parts) {
        ObjectNode document = Yaml.read(OpenApi.class.getResource("openapi-base.yaml"));
        // The base document takes precedence, and then the later part.
        for (ObjectNode part : parts.reversed()) {
            for (String section : List.of("/components/schemas", "/paths")) {
                part.at(section).forEachEntry(document.withObject(section)::putIfAbsent);
            }
        }
        new SecurityRequirements(document).complete();
        new Operations(document).complete();
        new Schemas(document).complete();
        new Examples(document).complete();
        sort(document.withObject("/components/schemas"));
        sort(document.withObject("/paths"));
        return document;
    }

    static void sort(ObjectNode node) {
        Set<String> names = new TreeSet<>();
        node.fieldNames().forEachRemaining(names::add);
        names.forEach(name -> node.set(name, node.remove(name)));
    }

    private static List<ObjectNode> parts() {
        try {
            List<URL> found = Collections.list(OpenApi.class.getClassLoader().getResources(PART));
            return found.stream()
                    .sorted(Comparator.comparing(URL::toString))
                    .map(Yaml::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(PART + " could not be found on the class path", e);
        }
    }

    /** Shows what bodies look like: each schema of {@code examples.yaml} gets its example, and each page one with such an item. */
    private static final class Examples {

        private static final Pattern PAGE = Pattern.compile("Page_(.+)_");

        private final ObjectNode schemas;
        private final ObjectNode examples = Yaml.read(Examples.class.getResource("examples.yaml"));

        Examples(ObjectNode document) {
            this.schemas = document.withObject("/components/schemas");
        }

        /** @throws IllegalStateException if an example has no schema, as after a renaming */
        void complete() {
            for (Map.Entry<String, JsonNode> example : examples.properties()) {
                if (!schemas.has(example.getKey())) {
                    throw new IllegalStateException(
                            ("examples.yaml has an example for the schema %s, which no operation uses. Rename or"
                                            + " remove the example")
                                    .formatted(example.getKey()));
                }
                show(example.getKey(), example.getValue());
            }
            for (Map.Entry<String, JsonNode> schema : schemas.properties()) {
                Matcher page = PAGE.matcher(schema.getKey());
                if (page.matches() && examples.has(page.group(1))) {
                    ObjectNode example = schemas.objectNode();
                    example.putArray("items").add(examples.get(page.group(1)));
                    show(schema.getKey(), example.putNull("nextCursor"));
                }
            }
        }

        private void show(String schema, JsonNode example) {
            ((ObjectNode) schemas.get(schema)).putArray("examples").add(example);
        }
    }
}
