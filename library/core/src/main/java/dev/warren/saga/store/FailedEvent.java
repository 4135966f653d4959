package dev.warren.saga.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import org.jetbrains.annotations.ApiStatus;

/** An event that an instance has kept and then could not apply. Its message is acknowledged by then. */
@ApiStatus.Internal
public record FailedEvent(String saga, Object event, Instant publishedAt, String reason) {

    /** Turns one into a dead letter. */
    public interface Store {
        void park(Connection transaction, FailedEvent failed) throws SQLException;
    }
}
