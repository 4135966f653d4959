package dev.warren.system.shop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.edge.deadletters.DeadLetterView;
import dev.warren.edge.paging.Page;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.Trial;
import dev.warren.internal.deadletters.DeadLetterSettings;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.jdbc.RetentionSettings;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Settings;
import dev.warren.local.errors.LocalException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.RefusedException;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/**
 * Works on the tables of an added service, whose console may be off or closed. The sweep of the service's outbox
 * sends what is redriven here.
 */
public record StoredLetters(DeadLetters letters, StoredGap gap) implements DeadLetterOperations {

    private static final String ACTOR = "./warren dead-letters";
    private static final ObjectMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    private interface Call<T> {
        T run() throws SQLException;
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

    /** Returns empty if the database does not have the library's tables. */
    public static Optional<DeadLetterOperations> in(DataSource database, Participant participant) {
        if (call(() -> Sql.select(database, "select where to_regclass('dead_letter_audit') is not null", row -> true))
                .isEmpty()) {
            return Optional.empty();
        }
        Settings.Source defaults = (name, type) -> null;
        var settings = new JdbcDeadLetters.Settings(
                Settings.read(RetentionSettings.class, defaults).inbox(),
                Settings.read(DeadLetterSettings.class, defaults).redriveRate(),
                Privacy.NONE);
        return Optional.of(new StoredLetters(
                new JdbcDeadLetters(participant, database, swept -> {}, new NoTrial(), settings, Clock.systemUTC()),
                new StoredGap(database, participant.name())));
    }

    @Override
    public JsonNode list(Filter which, int limit) {
        var found = call(() -> letters.list(which, Optional.empty(), limit + 1));
        var items = found.stream().limit(limit).map(DeadLetterView.Summary::of).toList();
        return JSON.valueToTree(new Page<>(items, found.size() > limit ? "more" : null));
    }

    @Override
    public Optional<JsonNode> find(UUID id) {
        return call(() -> {
            try {
                return Optional.of(view(letters.find(id)));
            } catch (RefusedException none) {
                return Optional.empty();
            }
        });
    }

    @Override
    public JsonNode discard(UUID id, String reason) {
        return call(() -> view(letters.discard(id, reason, ACTOR)));
    }

    @Override
    public void redrive(UUID id, boolean force) {
        call(() -> letters.redrive(id, force, ACTOR));
    }

    @Override
    public JsonNode redrive(Filter which, boolean force) {
        return JSON.valueToTree(call(() -> letters.redrive(which, force, ACTOR)));
    }

    @Override
    public JsonNode progress(UUID redrive) {
        return JSON.valueToTree(call(() -> letters.findRedrive(redrive)));
    }

    @Override
    public String forecast(Filter which, boolean force) {
        return "no forecast is available from the command line. Call warren.deadLetters().forecast(…) in"
                + " the service.";
    }

    private JsonNode view(DeadLetter letter) throws SQLException {
        return JSON.valueToTree(DeadLetterView.of(letter, letters.auditLog(letter.id())));
    }

    private static <T> T call(Call<T> query) {
        try {
            return query.run();
        } catch (RefusedException e) {
            throw new LocalException(e.reason().name(), String.valueOf(e.getMessage()), e);
        } catch (SQLException e) {
            throw new LocalException("DATABASE_UNREADABLE", Failures.reason(e) + ". Check ./warren status", e);
        }
    }
}
