package dev.warren.system.chaos.handlers;

import dev.warren.Warren.Transaction;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.database.Sql;
import dev.warren.system.chaos.handlers.CallLog.Call;
import dev.warren.system.chaos.handlers.JobEvents.FollowedUp;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handlers' code, which behaves as the script says. */
record ScriptedHandlers(Script script, CallLog calls) {

    private static final Logger log = LoggerFactory.getLogger(ScriptedHandlers.class);

    static final Duration TIMEOUT = Duration.ofMillis(200);
    private static final Duration HANG = TIMEOUT.multipliedBy(3);

    void handle(Job job, Transaction transaction) throws SQLException {
        Behavior behavior = begin(job, transaction.message());
        Connection connection = transaction.connection();
        var followUp = new FollowedUp(UUID.randomUUID(), job.message());
        Sql.update(
                connection,
                "insert into effects (message, handler, attempt, follow_up, process) values (?, ?, ?, ?, ?)",
                job.message(),
                job.handler().name(),
                transaction.message().attempt(),
                followUp.id(),
                ProcessHandle.current().pid());
        transaction.publish(followUp);
        switch (behavior) {
            case SWALLOW_SQL_ERROR -> swallowSqlError(connection);
            case ROLL_BACK_TO_SAVEPOINT -> {
                var savepoint = connection.setSavepoint();
                transaction.publish(new FollowedUp(UUID.randomUUID(), job.message()));
                connection.rollback(savepoint);
            }
            case ROLL_BACK_CONNECTION -> connection.rollback();
            case USE_MISSING_TABLE -> Sql.update(connection, "delete from no_such_table");
            default -> actWithoutDatabase(behavior);
        }
    }

    void handleWithoutTransaction(Job job, MessageMetadata message) {
        actWithoutDatabase(begin(job, message));
    }

    void handleFollowUp(FollowedUp event, Transaction transaction) throws SQLException {
        Sql.update(
                transaction.connection(),
                "insert into follow_ups (id, attempt) values (?, ?)",
                event.id(),
                transaction.message().attempt());
    }

    private Behavior begin(Job job, MessageMetadata message) {
        Behavior behavior = script.behavior(job, message.attempt());
        calls.append(new Call(job, message.attempt(), message.id(), behavior));
        return behavior;
    }

    private static void actWithoutDatabase(Behavior behavior) {
        switch (behavior) {
            case THROW_CHECKED -> throwUndeclared(new IOException("scripted checked exception"));
            case THROW_ERROR -> throw new OutOfMemoryError("scripted error");
            case ALWAYS_FAIL -> throw new IllegalStateException("scripted failure of every attempt");
            case HANG -> hang();
            case SET_INTERRUPT_FLAG -> Thread.currentThread().interrupt();
            default -> {}
        }
    }

    private static void swallowSqlError(Connection connection) {
        try (var statement = connection.createStatement()) {
            statement.execute("select 1 / 0");
        } catch (SQLException e) {
            log.debug("Injected fault: the test handler caused an SQL error and ignored it", e);
        }
    }

    /** Fails if it is interrupted, which exposes an interrupt flag that an earlier call left on the thread. */
    private static void hang() {
        try {
            Thread.sleep(HANG);
        } catch (InterruptedException e) {
            throw new IllegalStateException("A hanging handler was interrupted", e);
        }
    }

    /** Throws a checked exception as Kotlin and Lombok do. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
        throw (T) thrown;
    }
}
