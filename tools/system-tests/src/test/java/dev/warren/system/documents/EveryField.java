package dev.warren.system.documents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A body as its schema shows it, and that with one field after the other left out, null, at its limits and beyond them. */
final class EveryField {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** @param what is the matter with it, for the message of a failing test */
    record Body(String what, JsonNode json) {}

    private final Contract contract;

    EveryField(Contract contract) {
        this.contract = contract;
    }

    List<Body> of(String pointer) {
        JsonNode shown = contract.schema(pointer).at("/examples/0");
        JsonNode example = shown.isMissingNode() ? JSON.objectNode() : shown;
        return Stream.concat(
                        Stream.of(new Body("the example", example)),
                        changes(contract.schema(pointer), example).map(change -> change.appliedTo(example)))
                .toList();
    }

    /** @param path JSON pointer to the field */
    private record Change(String path, String what, Consumer<JsonNode> deed) {

        Body appliedTo(JsonNode example) {
            JsonNode changed = example.deepCopy();
            deed.accept(changed);
            return new Body(path + " " + what, changed);
        }

        Change within(String parent) {
            return new Change(parent + path, what, json -> deed.accept(json.at(parent)));
        }
    }

    private Stream<Change> changes(JsonNode schema, JsonNode example) {
        return schema.path("properties").properties().stream().flatMap(property -> {
            String name = property.getKey();
            JsonNode inner = contract.followed(property.getValue());
            JsonNode value = example.path(name);
            var here = Stream.concat(
                    Stream.of(new Change("/" + name, "left out", json -> ((ObjectNode) json).remove(name))),
                    values(inner, value)
                            .map(it -> new Change(
                                    "/" + name, it.getKey(), json -> ((ObjectNode) json).set(name, it.getValue()))));
            if (value.isMissingNode()) {
                return here;
            }
            var within = value.isArray()
                    ? changes(contract.followed(inner.path("items")), value.path(0))
                            .map(it -> it.within("/" + name + "/0"))
                    : changes(inner, value).map(it -> it.within("/" + name));
            return Stream.concat(here, within);
        });
    }

    private static Stream<Map.Entry<String, JsonNode>> values(JsonNode schema, JsonNode example) {
        var limits = Stream.of("minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems")
                .filter(schema::has)
                .flatMap(limit -> {
                    int at = schema.get(limit).asInt();
                    int beyond = limit.startsWith("min") ? at - 1 : at + 1;
                    return Stream.of(Map.entry("at its " + limit, at), Map.entry("beyond its " + limit, beyond));
                })
                .filter(it -> it.getValue() >= 0)
                .map(it -> Map.entry(it.getKey(), ofSize(it.getValue(), example)));
        return Stream.concat(Stream.of(Map.entry("null", JSON.nullNode())), limits);
    }

    private static JsonNode ofSize(int size, JsonNode example) {
        if (example instanceof ArrayNode items) {
            ArrayNode array = JSON.arrayNode();
            IntStream.range(0, size).forEach(i -> array.add(items.get(0)));
            return array;
        }
        if (example.isTextual()) {
            String text = example.asText();
            return JSON.textNode(
                    size < text.length()
                            ? text.substring(text.length() - size)
                            : "x".repeat(size - text.length()) + text);
        }
        return JSON.numberNode(size);
    }
}
