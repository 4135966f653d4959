package dev.warren.system.launcher;

import static dev.warren.system.launcher.Asking.answer;
import static dev.warren.system.launcher.Asking.done;
import static dev.warren.system.launcher.Asking.parameter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.LocalException;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.system.load.Edge;
import java.util.Optional;
import java.util.UUID;

/** The dead letters of one service, as its HTTP API shows them. What is refused is a {@link LocalException} with the service's own words. */
public sealed interface Letters permits Letters.AtEdge, ConsoleLetters, StoredLetters {

    /** @return {@code items}, and a {@code nextCursor} if there are more */
    JsonNode list(Filter which, int limit);

    Optional<JsonNode> find(UUID id);

    JsonNode discard(UUID id, String reason);

    void redrive(UUID id, boolean force);

    /** Begins a redrive of many. */
    JsonNode redrive(Filter which, boolean force);

    JsonNode progress(UUID redrive);

    /** What a redrive of many would do, in words. */
    String forecast(Filter which, boolean force);

    /** Of a service that answers for them itself. */
    record AtEdge(Edge edge) implements Letters {

        @Override
        public JsonNode list(Filter which, int limit) {
            return done(() -> edge.get("/dead-letters?limit=" + limit + query(which)));
        }

        @Override
        public Optional<JsonNode> find(UUID id) {
            var answer = answer(() -> edge.get("/dead-letters/" + id));
            return answer.status() == 404 ? Optional.empty() : Optional.of(done(() -> answer));
        }

        @Override
        public JsonNode discard(UUID id, String reason) {
            return done(() ->
                    edge.delete("/dead-letters/%s?%s".formatted(id, parameter("reason", Optional.of(reason)))));
        }

        @Override
        public void redrive(UUID id, boolean force) {
            done(() -> edge.post("/dead-letters/%s/redrive?force=%s".formatted(id, force)));
        }

        @Override
        public JsonNode redrive(Filter which, boolean force) {
            return done(() -> edge.post("/dead-letters/redrive?force=" + force + query(which)));
        }

        @Override
        public JsonNode progress(UUID redrive) {
            return edge.read("/dead-letters/redrives/" + redrive);
        }

        @Override
        public String forecast(Filter which, boolean force) {
            return done(() -> edge.get("/dead-letters/forecast?" + (force ? "force=true" : "") + query(which)))
                    .get("summary")
                    .asText();
        }

        private static String query(Filter which) {
            return parameter("status", which.status().map(Enum::name))
                    + parameter("type", which.type())
                    + parameter("reason", which.reason());
        }
    }
}
