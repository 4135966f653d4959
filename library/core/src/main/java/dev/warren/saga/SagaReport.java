package dev.warren.saga;

import java.time.Instant;
import java.util.List;

/**
 * A saga instance with the commands that its participants have received, and that a restore has undone. Immutable.
 *
 * <p>The reports come from the journal, from a minute before the snapshot, so they can include commands that are not
 * undone. They lack the commands from before a replacement of the journal, and do not distinguish two instances with
 * the same key. A compensation proves no failure if its type is also a step's command, or if its step may be given up.
 *
 * <p>An instance that is in the backup repeats its commands with the same ids, and uses the replies from before the
 * restore. It keeps about 1 MiB of replies that arrive early, in a loop for the next 1,000 iterations. If it cannot use
 * one, or a cancellation overtakes it, the log and the history warn of "a command that a restore has undone".
 *
 * <p>An instance that an event started after the snapshot starts again when that event is recovered. It repeats its
 * calls with the same idempotency keys, which another kind of start does not. Its commands get new ids, so participants
 * may act twice. A call that was compensated before the restore stays undone, even if the new instance completes.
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
