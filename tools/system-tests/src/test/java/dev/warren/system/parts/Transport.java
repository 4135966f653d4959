package dev.warren.system.parts;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.fixtures.EventSource;
import dev.warren.fixtures.EventSource.Event;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** The ways to read the live feed. */
enum Transport {
    SERVER_SENT {
        @Override
        AutoCloseable open(int port, String query, String lastId, Reader reader) {
            var source = new EventSource(
                            HTTP,
                            URI.create("http://127.0.0.1:" + port + "/events?" + query),
                            request -> {},
                            reader.events::add)
                    .open(lastId);
            reader.place = source::lastId;
            return source;
        }
    },
    WEBSOCKET {
        @Override
        AutoCloseable open(int port, String query, String lastId, Reader reader) {
            return socket(
                            HTTP.newWebSocketBuilder(),
                            port,
                            query + (lastId == null ? "" : "&lastEventId=" + lastId),
                            reader)::abort;
        }
    };

    static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final ObjectMapper JSON = new ObjectMapper();

    abstract AutoCloseable open(int port, String query, String lastId, Reader reader);

    static WebSocket socket(WebSocket.Builder builder, int port, String query, Reader reader) {
        return builder.buildAsync(URI.create("ws://127.0.0.1:" + port + "/events/socket?" + query), reader)
                .join();
    }

    /** Notes what it is given. */
    static final class Reader implements WebSocket.Listener {

        final List<Event> events = new CopyOnWriteArrayList<>();
        volatile Supplier<String> place = () -> null;
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean isLast) {
            message.append(part);
            if (isLast) {
                JsonNode frame = assertDoesNotThrow(() -> JSON.readTree(message.toString()));
                message.setLength(0);
                String id = frame.path("id").textValue();
                if (frame.has("data")) {
                    events.add(new Event(
                            id, frame.get("event").asText(), frame.get("data").toString()));
                }
                place = id == null ? place : () -> id;
            }
            socket.request(1);
            return null;
        }

        /** The types of the events that hold this. */
        List<String> about(String text) {
            return events.stream()
                    .filter(it -> it.data().contains(text))
                    .map(Event::type)
                    .toList();
        }
    }
}
