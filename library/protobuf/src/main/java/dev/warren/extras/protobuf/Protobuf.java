package dev.warren.extras.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DynamicMessage;
import dev.warren.messaging.encoding.Encoding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Protobuf for every type that has {@code schemas/TYPE.json} and the numbers that {@link ProtoFiles} gave it on the class path. Thread-safe. */
public final class Protobuf implements Encoding {

    /** Two bytes can be a message, which takes a hundred times as many once it is read. */
    private static final int LARGEST = 256 * 1024;

    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,255}");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ClassLoader RESOURCES = Protobuf.class.getClassLoader();

    private final Map<String, MessageType> types = new ConcurrentHashMap<>();

    @Override
    public String mediaType() {
        return "application/protobuf";
    }

    @Override
    public void require(String schema) {
        type(schema);
    }

    @Override
    public byte[] toJson(String schema, byte[] body) {
        var type = type(schema);
        try {
            return JSON.writeValueAsBytes(
                    Values.json(type.fields, DynamicMessage.parseFrom(type.descriptor, bounded(schema, body))));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the body is not valid Protobuf: send one complete %s message, or correct the content type"
                            .formatted(type.descriptor.getName()),
                    e);
        }
    }

    @Override
    public byte[] fromJson(String schema, byte[] json) {
        var type = type(schema);
        try {
            return bounded(
                    schema,
                    Values.message(type.fields, type.descriptor, JSON.readTree(json))
                            .toByteArray());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the body of %s is not JSON, so it cannot be written as Protobuf".formatted(schema), e);
        }
    }

    private static byte[] bounded(String schema, byte[] body) {
        if (body.length > LARGEST) {
            throw new IllegalArgumentException(
                    "the body of %s is %s bytes, but the limit for Protobuf is %s bytes: use JSON or CBOR instead"
                            .formatted(schema, body.length, LARGEST));
        }
        return body;
    }

    private MessageType type(String schema) {
        return types.computeIfAbsent(schema, name -> new Schemas(Protobuf::document, numbers()::of).message(name));
    }

    private static JsonNode document(String name) {
        // The name is whatever a message gives as its type.
        try (var document =
                NAME.matcher(name).matches() ? RESOURCES.getResourceAsStream("schemas/" + name + ".json") : null) {
            if (document == null) {
                throw new IllegalArgumentException(
                        "%s has no Protobuf schema: put schemas/%1$s.json on the class path, or use JSON or CBOR"
                                .formatted(name));
            }
            return JSON.readTree(document);
        } catch (IOException e) {
            throw new IllegalArgumentException("schemas/%s.json cannot be read: %s".formatted(name, e.getMessage()), e);
        }
    }

    /** Each jar with schemas has its own. */
    private static FieldNumbers numbers() {
        var numbers = new FieldNumbers();
        RESOURCES.resources(FieldNumbers.FILE).forEach(file -> {
            try (var text = file.openStream()) {
                numbers.read(new String(text.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new IllegalArgumentException("%s cannot be read: %s".formatted(file, e.getMessage()), e);
            }
        });
        return numbers;
    }
}
