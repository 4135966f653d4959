package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Trial;
import dev.warren.internal.deadletters.DeadLetterSettings;
import dev.warren.internal.deadletters.DisplayedBody;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.jdbc.Failures;
import dev.warren.internal.jdbc.RetentionSettings;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.internal.support.Settings;
import dev.warren.local.LocalException;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.RefusedException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/** Of a service that has the engine as a library, and no HTTP API of ours: in its own tables. Its outbox's sweep sends what is redriven here. */
record StoredLetters(DeadLetters letters, StoredGap gap) implements Letters {

    private static final String BY_WHOM = "./warren dead-letters";
    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    private interface Call<T> {
        T answer() throws SQLException;
    }

    /** The service's handlers run in another process. */
    private record NoTrial() implements Trial {

        @Override
        public boolean skips(DeadLetter letter) {
            return true;
        }

        @Override
        public Future<List<String>> of(List<DeadLetter> none) {
            return CompletableFuture.completedFuture(List.of());
        }
    }

    /** Empty if the database has no dead letters of the engine. */
    static Optional<Letters> in(DataSource database, Participant participant) {
        if (done(() -> Sql.select(database, "select where to_regclass('dead_letter_audit') is not null", row -> true))
                .isEmpty()) {
            return Optional.empty();
        }
        Settings.Source usual = (name, type) -> null;
        var settings = new JdbcDeadLetters.Settings(
                Settings.read(RetentionSettings.class, usual).inbox(),
                Settings.read(DeadLetterSettings.class, usual).redriveRate(),
                Privacy.NONE);
        return Optional.of(new StoredLetters(
                new JdbcDeadLetters(participant, database, swept -> {}, new NoTrial(), settings, Clock.systemUTC()),
                new StoredGap(database, participant.name())));
    }

    @Override
    public JsonNode list(Filter which, int limit) {
        var found = done(() -> letters.list(which, Optional.empty(), limit + 1));
        var page = JSON.createObjectNode().put("nextCursor", found.size() > limit ? "more" : null);
        page.putArray("items")
                .addAll(found.stream().limit(limit).map(StoredLetters::shown).toList());
        return page;
    }

    @Override
    public Optional<JsonNode> find(UUID id) {
        return done(() -> {
            try {
                return Optional.of(shown(letters.find(id)).set("deeds", JSON.valueToTree(letters.auditLog(id))));
            } catch (RefusedException none) {
                return Optional.empty();
            }
        });
    }

    @Override
    public JsonNode discard(UUID id, String reason) {
        return shown(done(() -> letters.discard(id, reason, BY_WHOM)));
    }

    @Override
    public void redrive(UUID id, boolean force) {
        done(() -> letters.redrive(id, force, BY_WHOM));
    }

    @Override
    public JsonNode redrive(Filter which, boolean force) {
        return JSON.valueToTree(done(() -> letters.redrive(which, force, BY_WHOM)));
    }

    @Override
    public JsonNode progress(UUID redrive) {
        return JSON.valueToTree(done(() -> letters.findRedrive(redrive)));
    }

    @Override
    public String forecast(Filter which, boolean force) {
        return "no forecast is available from the command line. Call warren.deadLetters().forecast(…) in"
                + " the service.";
    }

    private static ObjectNode shown(DeadLetter letter) {
        var body = DisplayedBody.of(letter);
        var shown = JSON.createObjectNode()
                .put("id", letter.id().toString())
                .put("messageId", letter.messageId())
                .put("type", letter.type())
                .put("reason", letter.reason())
                .put("attempts", letter.attempts())
                .put("lastFailedAt", letter.lastFailedAt().toString())
                .put("status", letter.status().name())
                .put("body", body.text() != null ? body.text() : new String(letter.body(), StandardCharsets.UTF_8))
                .put("bodySize", body.size());
        var headers = shown.putObject("headers");
        new TreeMap<>(Headers.of(letter.properties())).forEach((name, value) -> headers.put(name, Headers.text(value)));
        return shown;
    }

    private static <T> T done(Call<T> call) {
        try {
            return call.answer();
        } catch (RefusedException e) {
            throw new LocalException(e.reason().name(), String.valueOf(e.getMessage()), e);
        } catch (SQLException e) {
            throw new LocalException("DATABASE_UNREADABLE", Failures.reason(e) + ". Check ./warren status", e);
        }
    }
}
