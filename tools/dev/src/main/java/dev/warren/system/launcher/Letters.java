package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.LocalException;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.system.load.Edge;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/** The dead letters of one service, as its HTTP API shows them. What is refused is a {@link LocalException} with the service's own words. */
sealed interface Letters permits Letters.AtEdge, StoredLetters {

    /** @return {@code items}, and a {@code nextCursor} if there are more */
    JsonNode list(Filter which, int limit);

    Optional<JsonNode> find(UUID id);

    JsonNode discard(UUID id, String reason);

    void redrive(UUID id, boolean force);

    /** Begins a redrive of many. */
    JsonNode redrive(Filter which, boolean force);

    JsonNode progress(UUID redrive);

    /** Of a service that answers for them itself. */
    record AtEdge(Edge edge) implements Letters {

        private interface Call {
            Edge.Answer answer() throws IOException;
        }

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

        private static String query(Filter which) {
            return parameter("status", which.status().map(Enum::name))
                    + parameter("type", which.type())
                    + parameter("reason", which.reason());
        }

        private static String parameter(String name, Optional<String> value) {
            return value.map(it -> "&" + name + "=" + URLEncoder.encode(it, StandardCharsets.UTF_8))
                    .orElse("");
        }

        private static JsonNode done(Call call) {
            var answer = answer(call);
            if (answer.status() / 100 != 2) {
                throw new LocalException(
                        answer.body().path("code").asText("REFUSED"),
                        answer.body().path("detail").asText());
            }
            return answer.body();
        }

        private static Edge.Answer answer(Call call) {
            try {
                return call.answer();
            } catch (IOException e) {
                throw new LocalException(
                        "NO_ANSWER",
                        "a service does not answer (%s): see ./warren status".formatted(e.getMessage()),
                        e);
            }
        }
    }
}
