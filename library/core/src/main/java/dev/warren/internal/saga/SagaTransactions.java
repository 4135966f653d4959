package dev.warren.internal.saga;

import dev.warren.internal.events.Traces;
import dev.warren.messaging.Decision;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes one instance in a transaction of the application, instead of in a batch of the engine. Thread-safe. */
public record SagaTransactions(SagaEngine engine, SagaTable table, Outgoing outgoing) {

    private static final String HAS_STARTED =
            "select from /*warren.*/warren_sagas where saga = ? and key = ? and status <> 'NOT_STARTED'";

    /** Takes what a change leaves to the engine. */
    public interface Outgoing {

        /** Stores an event in the outbox with the instance's message id and headers, and relays it after the commit. */
        void publish(Connection transaction, StoredSaga from, PublishedEvent event) throws SQLException;

        /** Makes an idle engine look for deadlines, because the change may have scheduled a call. */
        void expectDeadline();
    }

    /**
     * Returns false if the instance has already started. It is not locked then, so the engine does not wait.
     *
     * @throws NonRetryableException if it has started with other data or headers
     */
    public boolean start(Connection transaction, Command start) throws SQLException {
        requireTransaction(transaction, start);
        SagaKey key = start.key();
        if (store(transaction, null, start).orElse(false)) {
            return true;
        }
        StoredSaga stored = SagaRows.fetch(
                        transaction, SagaRows.PLAIN, key, row -> SagaRows.read(engine.programs(), row))
                .orElse(null);
        if (stored == null || stored.status() == SagaStatus.NOT_STARTED) {
            return apply(transaction, start);
        }
        if (start instanceof Command.SagaCommand command && command.input() instanceof StepsInput.Start input) {
            StepsProgram<?> program = Objects.requireNonNull(engine.programs().steps(key.saga()));
            Optional<String> refusal = RepeatedStarts.refusal(program, input, stored.details(), stored.state());
            if (refusal.isPresent()) {
                throw new NonRetryableException(refusal.get());
            }
        }
        table.meters.ignored(key.saga()).increment();
        return false;
    }

    public boolean hasStarted(Connection transaction, Command command) throws SQLException {
        requireTransaction(transaction, command);
        SagaKey key = command.key();
        return !Sql.select(transaction, HAS_STARTED, row -> true, key.saga(), key.key())
                .isEmpty();
    }

    /**
     * Returns whether the command changed the instance.
     *
     * @throws NonRetryableException if the saga rejects the command
     */
    public boolean apply(Connection transaction, Command command) throws SQLException {
        requireTransaction(transaction, command);
        while (true) {
            var changed = store(transaction, lock(transaction, command), command);
            if (changed.isPresent()) {
                return changed.get();
            }
        }
    }

    /** Returns the command's instance, or null if there is none. */
    public @Nullable StoredSaga lock(Connection transaction, Command command) throws SQLException {
        return table.load(transaction, List.of(command)).get(command.key());
    }

    /** Returns empty if another transaction has inserted the instance first. */
    private Optional<Boolean> store(Connection transaction, @Nullable StoredSaga before, Command command)
            throws SQLException {
        Instant now = engine.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        return switch (engine.decide(before, command, now, false)) {
            case Decision.Ignored<StoredSaga, ?> ignored -> {
                table.meters.ignored(command.key().saga()).increment();
                yield Optional.of(false);
            }
            case Decision.Contradiction<StoredSaga, ?> rejected -> throw new NonRetryableException(rejected.reason());
            case Decision.Decided<StoredSaga, ?> decided -> {
                var change = new States.Change<>(before, decided.state(), Traces.stored(Traces.next(Traces.current())));
                if (before != null) {
                    table.save(transaction, List.of(change));
                } else if (!table.insertIfAbsent(transaction, change)) {
                    yield Optional.empty();
                }
                for (PublishedEvent event : decided.published()) {
                    outgoing.publish(transaction, decided.state(), event);
                }
                outgoing.expectDeadline();
                table.meters.countMessages(decided.state());
                yield Optional.of(true);
            }
        };
    }

    private static void requireTransaction(Connection connection, Command command) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException(
                    ("Saga %s must be changed in a transaction, but the connection is in auto-commit mode. Call"
                                    + " setAutoCommit(false) first")
                            .formatted(command.key().saga()));
        }
    }
}
