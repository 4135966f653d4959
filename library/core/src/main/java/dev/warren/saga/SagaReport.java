package dev.warren.saga;

import java.time.Instant;
import java.util.List;

/**
 * A saga instance with the commands that its participants have received, and that a restore has undone. Immutable.
 *
 * @param key the body of its first command instead, if neither the database nor a field of that command has the key
 * @param status in the restored database
 * @param commands including compensations, oldest first
 * @param mustBeCancelled whether a compensation proves that the instance had failed, although it could now complete
 * @see dev.warren.WarrenBuilder#inspectSagas
 * @since 0.1.0
 */
public record SagaReport(String saga, String key, SagaStatus status, List<Command> commands, boolean mustBeCancelled) {

    public record Command(String type, String id, Instant time) {
        @Override
        public String toString() {
            return type + " at " + time;
        }
    }

    public SagaReport {
        commands = List.copyOf(commands);
    }

    /** Returns one line that begins with {@code CANCEL} or {@code COMPARE}. */
    @Override
    public String toString() {
        return "%s %s %s (%s): %s".formatted(mustBeCancelled ? "CANCEL" : "COMPARE", saga, key, status, commands);
    }
}
