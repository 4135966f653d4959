package dev.warren.system.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.events.InvalidEventException;
import dev.warren.events.ShopEvents;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.EventFile;
import dev.warren.local.internal.files.RecordedHeaders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The events of a file, such as one that {@code ./warren record} wrote, as messages in binary mode. */
public final class FileSource implements Source {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> NOT_HEADERS = Set.of("data", "data_base64", "datacontenttype");
    private static final int PERSISTENT = 2;

    private final Path path;
    private final EventFile file;

    public FileSource(Path file) {
        this.path = file;
        this.file = new EventFile(file);
    }

    @Override
    public void each(Consumer<StoredMessage> consumer) {
        if (!Files.isDirectory(path) && Files.exists(path) && !Files.isRegularFile(path)) {
            throw new LocalException(
                    "FILE_UNREADABLE",
                    path + " is not a regular file. Replay reads its input twice, so save the events to a file first.");
        }
        file.each((event, line) -> consumer.accept(validMessage(event, line)));
    }

    private StoredMessage validMessage(JsonNode event, int line) {
        try {
            var message = new StoredMessage(properties(event), body(event));
            ShopEvents.find(message.type())
                    .ifPresent(type ->
                            ShopEvents.read(type.name(), message.inJson().body()));
            return message;
        } catch (InvalidEventException e) {
            throw file.unreadable(
                    line,
                    "is not a valid %s event, so replaying it would create a dead letter: %s %s"
                            .formatted(e.type(), e.path(), e.reason()),
                    e);
        } catch (IllegalArgumentException | IOException e) {
            throw file.unreadable(line, "has data that cannot be read: " + e.getMessage(), e);
        }
    }

    private static BasicProperties properties(JsonNode event) {
        var headers = new HashMap<String, Object>();
        for (var field : event.properties()) {
            String name = field.getKey();
            if (!NOT_HEADERS.contains(name)) {
                headers.put(
                        name.equals("traceparent") ? name : RecordedHeaders.header(name),
                        field.getValue().asText());
            }
        }
        return new BasicProperties.Builder()
                .messageId(event.path("id").asText())
                .type(event.path("type").asText())
                .contentType(event.path("datacontenttype").asText())
                .timestamp(Date.from(Instant.parse(event.path("time").asText())))
                .appId(event.path("source").asText().replaceFirst("^/", ""))
                .correlationId(event.path("correlationid").asText(null))
                .deliveryMode(PERSISTENT)
                .headers(Map.copyOf(headers))
                .build();
    }

    private static byte[] body(JsonNode event) throws IOException {
        return event.has("data_base64")
                ? JSON.convertValue(event.get("data_base64").asText(), byte[].class)
                : JSON.writeValueAsBytes(event.get("data"));
    }
}
