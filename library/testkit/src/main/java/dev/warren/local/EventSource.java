package dev.warren.local;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a feed of server-sent events, and again from the last id on when it breaks off, as browsers do, on a virtual thread of its own. Each
 * instance reads once; thread-safe.
 */
public final class EventSource implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** @param id the last that was told, null if none was */
    public record Event(@Nullable String id, String type, String data) {}

    /** What happens. Called by one thread at a time. */
    public interface Listener {

        /** The feed answers, for the first time or again. */
        default void opened() {}

        void event(Event event);

        /** The feed has broken off, or cannot be reached; it is tried again. */
        default void interrupted(String why) {}
    }

    private final HttpClient http;
    private final URI feed;
    private final Consumer<HttpRequest.Builder> headers;
    private final Listener listener;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread reader = Thread.ofVirtual().name("feed").unstarted(this::run);
    private volatile EventLines lines = new EventLines(null);

    /** @param headers adds what each request needs, such as a token */
    public EventSource(HttpClient http, URI feed, Consumer<HttpRequest.Builder> headers, Listener listener) {
        this.http = http;
        this.feed = feed;
        this.headers = headers;
        this.listener = listener;
    }

    /** Begins to read and returns at once. @param lastId where to go on; null for what comes from now on */
    public EventSource open(@Nullable String lastId) {
        lines = new EventLines(lastId);
        reader.start();
        return this;
    }

    /** The last id that was told; null if none was. */
    public @Nullable String lastId() {
        return lines.lastId();
    }

    /** Completes when it is closed; exceptionally, with {@code FEED_REFUSED}, when asking again is of no use. */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    private void run() {
        try {
            while (!ended.isDone()) {
                String why = read();
                if (!ended.isDone()) {
                    listener.interrupted(why);
                    Thread.sleep(PAUSE);
                }
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    /** @return why it has ended */
    private String read() throws InterruptedException {
        lines = new EventLines(lines.lastId());
        var request = HttpRequest.newBuilder(feed).header("Accept", "text/event-stream");
        headers.accept(request);
        if (lines.lastId() != null) {
            request.header("Last-Event-ID", lines.lastId());
        }
        try {
            HttpResponse<Stream<String>> answer = http.send(request.build(), BodyHandlers.ofLines());
            try (Stream<String> body = answer.body()) {
                return read(answer.statusCode(), body);
            }
        } catch (IOException | RuntimeException e) {
            Throwable cause = e.getCause() instanceof IOException broken ? broken : e;
            return cause.getMessage() == null ? "no connection" : cause.getMessage();
        }
    }

    private String read(int status, Stream<String> body) {
        if (status == 200) {
            listener.opened();
            body.takeWhile(line -> !ended.isDone())
                    .forEach(line -> lines.take(line).ifPresent(listener::event));
            return "the server closed the stream";
        }
        if (status >= 400 && status < 500) {
            ended.completeExceptionally(new LocalException(
                    "FEED_REFUSED",
                    "%s returned HTTP status %s %s".formatted(feed, status, body.collect(Collectors.joining("\n")))));
        }
        return "the server returned HTTP status " + status;
    }

    @Override
    public void close() {
        ended.complete(null);
        reader.interrupt();
    }

    /** Reads server-sent events line by line, as the HTML standard says browsers do. Not thread-safe. */
    static final class EventLines {

        private final StringBuilder data = new StringBuilder();
        private String type = "";
        private @Nullable String toldId;
        private @Nullable String lastId;

        /** @param lastId of the last event that was received before; null if there is none */
        EventLines(@Nullable String lastId) {
            this.toldId = lastId;
            this.lastId = lastId;
        }

        /** The last id that was told, by an event or without one; null if none was. */
        @Nullable
        String lastId() {
            return lastId;
        }

        /** Takes a line without its end; the event that ends with it, if one does. */
        Optional<EventSource.Event> take(String line) {
            if (line.isEmpty()) {
                return dispatch();
            }
            int colon = line.indexOf(':');
            String field = colon < 0 ? line : line.substring(0, colon);
            String value = colon < 0 ? "" : line.substring(colon + (line.startsWith(" ", colon + 1) ? 2 : 1));
            switch (field) {
                case "id" -> toldId = value;
                case "event" -> type = value;
                case "data" -> data.append(value).append('\n');
                default -> {
                    // Comments, and what is not known.
                }
            }
            return Optional.empty();
        }

        private Optional<EventSource.Event> dispatch() {
            // Not before: of an event that breaks off, the rest was never heard, and its id may be half of one.
            lastId = toldId;
            Optional<EventSource.Event> event = Optional.empty();
            if (!data.isEmpty()) {
                data.setLength(data.length() - 1);
                event = Optional.of(new EventSource.Event(lastId, type.isEmpty() ? "message" : type, data.toString()));
            }
            data.setLength(0);
            type = "";
            return event;
        }
    }
}
