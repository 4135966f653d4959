package dev.warren.local.internal.files;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.warren.local.errors.LocalException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads structured-mode CloudEvents from a file, for fixtures and for replays. Holds one event in memory at a time. */
public final class EventFile {

    static final String NO_EVENT = "is not a structured-mode CloudEvent: ";

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            // Two events that have lost the braces between them would otherwise be read as the second one.
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,200}");
    private static final Pattern UTC_TIME = Pattern.compile("[0-9-]+T\\d\\d:\\d\\d:[0-9.]+Z");
    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");
    private static final Set<String> DATA = Set.of("data", "data_base64");

    /** AMQP's limit for a message property, in bytes. */
    private static final int LONGEST_PROPERTY = 255;

    private final TextFile file;

    public EventFile(Path path) {
        this.file = new TextFile(path);
    }

    /**
     * Passes each event and the number of its first line. The event is normalized: its attributes are strings, its ids
     * are in lowercase, its time is in UTC, and it has a {@code datacontenttype}.
     *
     * @throws LocalException {@code NO_SUCH_FILE}, {@code FILE_EMPTY}, or {@code FILE_UNREADABLE} with the line
     */
    public void each(ObjIntConsumer<ObjectNode> consumer) {
        var found = new AtomicBoolean();
        JsonObjects.each(file, (text, line) -> {
            found.set(true);
            consumer.accept(parse(text, line), line);
        });
        if (!found.get()) {
            throw file.empty();
        }
    }

    /** Returns the error for an event that the caller refuses. The problem follows "line 3 of FILE". */
    public LocalException unreadable(int line, String problem, @Nullable Throwable cause) {
        return file.unreadable(line, problem, cause);
    }

    private ObjectNode parse(String text, int line) {
        try {
            return normalized(JSON.readTree(text));
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            int below = at == null ? 0 : Math.max(0, at.getLineNr() - 1);
            String column = at == null ? "" : " at character " + at.getColumnNr();
            throw unreadable(line + below, NO_EVENT + e.getOriginalMessage() + column, e);
        } catch (IllegalArgumentException e) {
            throw unreadable(line, NO_EVENT + e.getMessage(), e);
        }
    }

    private static ObjectNode normalized(JsonNode written) {
        ObjectNode event = JSON.createObjectNode();
        for (var field : written.properties()) {
            String name = field.getKey();
            if (DATA.contains(name)) {
                event.set(name, withLowercaseIds(field.getValue()));
            } else if (!field.getValue().isNull()) {
                if (!NAME.matcher(name).matches()) {
                    throw new IllegalArgumentException("attribute names must consist of a-z and 0-9");
                }
                event.put(name, lowercaseId(field.getValue().asText()));
            }
        }
        event.putIfAbsent("datacontenttype", TextNode.valueOf("application/json"));
        List.of("id", "type", "datacontenttype", "time", "source").forEach(name -> requireProperty(event, name));
        if (event.has("correlationid")) {
            requireProperty(event, "correlationid");
        }
        if (DATA.stream().noneMatch(event::has)) {
            throw new IllegalArgumentException("it has neither data nor data_base64");
        }
        return event.put("time", inUtc(event.path("time").asText()));
    }

    private static String inUtc(String time) {
        try {
            String plain = time.strip().toUpperCase(Locale.ROOT).replaceFirst("\\p{Z}+", "T");
            String utc = OffsetDateTime.parse(plain).toInstant().toString();
            return UTC_TIME.matcher(time).matches() ? time : utc;
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "time must have a date, a time of day and a zone, such as 2026-11-21T18:00:00Z, but was '%s'"
                            .formatted(time),
                    e);
        }
    }

    /** Other fields are left alone, because a value that looks like an id may be a SKU, for example. */
    private static JsonNode withLowercaseIds(JsonNode data) {
        for (var field : data.properties()) {
            if (field.getKey().endsWith("Id") && field.getValue().isTextual()) {
                field.setValue(TextNode.valueOf(lowercaseId(field.getValue().asText())));
            }
        }
        return data;
    }

    /** Ids are compared as text, and Warren writes them in lowercase. */
    private static String lowercaseId(String value) {
        return ID.matcher(value).matches() ? value.toLowerCase(Locale.ROOT) : value;
    }

    private static void requireProperty(JsonNode event, String name) {
        int bytes = event.path(name).asText().getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > LONGEST_PROPERTY) {
            throw new IllegalArgumentException(
                    "%s must be 1 to %s bytes long but was %s".formatted(name, LONGEST_PROPERTY, bytes));
        }
    }
}
