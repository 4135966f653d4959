package dev.warren.internal.saga;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a saga's data as JSON, and reads the JSON of this and earlier releases. */
record DataFormat<T>(JsonCodec codec, Class<T> type, NavigableMap<Integer, Consumer<ObjectNode>> migrations) {

    /** Keeps decimals exactly as they are written. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final String ADVICE = "Convert it with migrateData(…)";

    private static final int LARGEST_BYTES = 1024 * 1024;

    /** @param storedLength of the data so far; an instance that was larger before there was a limit may stay so */
    static void requireSize(String saga, String json, int storedLength) {
        if (json.length() > LARGEST_BYTES / 3 && storedLength <= LARGEST_BYTES) {
            int bytes = json.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > LARGEST_BYTES && json.length() > storedLength) {
                throw new IllegalArgumentException(
                        "The data of saga %s has %s bytes as JSON, but the limit is %s. Store a reference instead"
                                .formatted(saga, bytes, LARGEST_BYTES));
            }
        }
    }

    /** In a database that is not UTF8, the stored JSON can have escapes that the codec does not write. */
    static boolean isSame(@Nullable String json, @Nullable String stored) {
        return Objects.equals(json, stored)
                || (json != null
                        && stored != null
                        && stored.contains("\\u")
                        && parse(json).equals(parse(stored)));
    }

    int version() {
        return migrations.isEmpty() ? 1 : migrations.lastKey();
    }

    /** Refuses a value that cannot be read back: its instance could never continue, and no release would start. */
    String write(T value) {
        return write(value, null);
    }

    /** @param readable JSON that is known to be readable */
    String write(T value, @Nullable String readable) {
        String json = toJson(value);
        if (json.equals(readable)) {
            return json;
        }
        try {
            codec.read(json, type);
            return json;
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be read back from its JSON (%s). Use records, or annotate the classes for the codec"
                            .formatted(type.getName(), reason(e)));
        }
    }

    String toJson(Object value) {
        try {
            return codec.write(value);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "%s cannot be written as JSON: %s"
                            .formatted(value.getClass().getName(), reason(e)),
                    e);
        }
    }

    T read(String json, int version) {
        return read(migrate(json, version), type);
    }

    <V> V read(String json, Class<V> as) {
        try {
            return Objects.requireNonNull(codec.read(json, as), "the JSON is null");
        } catch (IOException | RuntimeException e) {
            throw new UnreadableStateException(
                    "has data that cannot be read as %s (%s). %s".formatted(as.getName(), reason(e), ADVICE));
        }
    }

    private String migrate(String json, int version) {
        if (version == version()) {
            return json;
        }
        if (version > version()) {
            throw new UnreadableStateException(
                    "has data of version %s, but this release reads only up to version %s. Deploy a newer release"
                            .formatted(version, version()));
        }
        JsonNode tree = parse(json);
        migrations.tailMap(version, false).forEach((next, migration) -> {
            try {
                migration.accept((ObjectNode) tree);
            } catch (RuntimeException e) {
                throw new UnreadableStateException("has data for which the migration to version %s throws %s"
                        .formatted(next, e.getClass().getName()));
            }
        });
        return tree.toString();
    }

    /** Mappers ignore unknown fields, so a renamed field would be read without an error and lose its value. */
    void requireNoLoss(String json, int version) {
        requireNoLoss(migrate(json, version), type, ADVICE);
    }

    void requireNoLoss(String json, Class<?> as, String advice) {
        String rewritten = toJson(read(json, as));
        if (!rewritten.equals(json)) {
            requireNoLoss(parse(json), parse(rewritten), as, advice);
        }
    }

    private static void requireNoLoss(JsonNode stored, JsonNode rewritten, Class<?> as, String advice) {
        for (int i = 0; stored.isArray() && i < Math.min(stored.size(), rewritten.size()); i++) {
            requireNoLoss(stored.get(i), rewritten.get(i), as, advice);
        }
        for (var field : stored.properties()) {
            if (rewritten.has(field.getKey())) {
                requireNoLoss(field.getValue(), rewritten.get(field.getKey()), as, advice);
            } else if (!field.getValue().isNull()) {
                throw new UnreadableStateException("has the field \"%s\", which %s no longer has. %s"
                        .formatted(field.getKey(), as.getName(), advice));
            }
        }
    }

    interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    static String generate(Content content) {
        var text = new StringWriter(256);
        try (var json = JSON.getFactory().createGenerator(text)) {
            content.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new UnreadableStateException("is not stored as valid JSON");
        }
    }

    /** Jackson's messages quote the data, which may be personal. */
    private static String reason(Exception e) {
        return e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()
                ? "%s at the field \"%s\""
                        .formatted(
                                e.getClass().getSimpleName(),
                                mapping.getPath().getFirst().getFieldName())
                : e.getClass().getSimpleName();
    }
}
