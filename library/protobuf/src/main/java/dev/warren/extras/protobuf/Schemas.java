package dev.warren.extras.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Finds the fields in JSON Schemas. Their rules for values are left to whoever reads the JSON.
 *
 * @param documents by name; a {@code $ref} names one by the last part of its URI
 * @param numbers by the path of a field
 */
record Schemas(Function<String, JsonNode> documents, ToIntFunction<String> numbers) {

    private static final int DEEPEST = 32;

    /** A schema with the document in which its references are resolved. */
    private record Part(JsonNode document, JsonNode schema, int depth) {

        Part below(JsonNode inner) {
            return new Part(document, inner, depth + 1);
        }
    }

    MessageType message(String name) {
        JsonNode document = documents.apply(name);
        return new MessageType(name, fields(name, withReferred(name, new Part(document, document, 0))));
    }

    private List<Field> fields(String path, List<Part> parts) {
        var required = new HashSet<String>();
        var properties = new LinkedHashMap<String, List<Part>>();
        for (Part part : parts) {
            part.schema().path("required").forEach(it -> required.add(it.asText()));
            for (var it : part.schema().path("properties").properties()) {
                properties
                        .computeIfAbsent(it.getKey(), same -> new ArrayList<>())
                        .addAll(withReferred(path, part.below(it.getValue())));
            }
        }
        if (parts.stream().noneMatch(it -> it.schema().has("properties"))) {
            throw unfit(path, "an object without properties");
        }
        return properties.entrySet().stream()
                .map(it -> field(path + "/" + it.getKey(), it.getKey(), it.getValue(), required.contains(it.getKey())))
                .sorted(Comparator.comparingInt(Field::number))
                .toList();
    }

    private Field field(String path, String property, List<Part> parts, boolean isRequired) {
        boolean isRepeated = kind(parts).equals("array");
        var value = isRepeated
                ? parts.stream()
                        .flatMap(it -> withReferred(path, it.below(it.schema().path("items"))).stream())
                        .toList()
                : parts;
        Type type = switch (kind(value)) {
            case "string" -> Type.TYPE_STRING;
            case "integer" -> Type.TYPE_INT64;
            case "number" -> Type.TYPE_DOUBLE;
            case "boolean" -> Type.TYPE_BOOL;
            case "object" -> Type.TYPE_MESSAGE;
            case "array" -> throw unfit(path, "an array of arrays");
            default -> throw unfit(path, "not restricted to a single type");
        };
        return new Field(
                property,
                numbers.applyAsInt(path),
                type,
                isRepeated,
                isRequired,
                type == Type.TYPE_MESSAGE ? fields(path, value) : List.of());
    }

    /** The types that it may have but for null, with commas. */
    private static String kind(List<Part> parts) {
        var kinds = new TreeSet<String>();
        for (Part part : parts) {
            JsonNode type = part.schema().path("type");
            type.forEach(it -> kinds.add(it.asText()));
            kinds.add(part.schema().at("/enum/0").isTextual() ? "string" : type.asText());
        }
        kinds.removeAll(Set.of("", "null"));
        return String.join(",", kinds);
    }

    /** What it refers to, and then itself: all of them hold. */
    private List<Part> withReferred(String path, Part part) {
        if (part.depth() > DEEPEST) {
            throw unfit(path, "recursive");
        }
        var parts = new ArrayList<Part>();
        if (part.schema().has("$ref")) {
            String[] target = part.schema().get("$ref").asText().split("#", 2);
            JsonNode document = target[0].isEmpty()
                    ? part.document()
                    : documents.apply(target[0].replaceAll("^.*[:/]|\\.json$", ""));
            parts.addAll(withReferred(
                    path, new Part(document, document.at(target.length == 2 ? target[1] : ""), part.depth() + 1)));
        }
        parts.add(part);
        return parts;
    }

    private static IllegalArgumentException unfit(String path, String what) {
        return new IllegalArgumentException(
                "%s cannot be converted to Protobuf because it is %s: change its schema, or use JSON or CBOR"
                        .formatted(path, what));
    }
}
