package dev.warren.internal.saga;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

/** An event that an instance has kept and then could not apply. Its message is acknowledged by then. */
public record FailedEvent(String saga, Object event, Instant publishedAt, String reason) {

    /** Turns one into a dead letter. */
    public interface Store {
        void park(Connection transaction, FailedEvent failed) throws SQLException;
    }
}
