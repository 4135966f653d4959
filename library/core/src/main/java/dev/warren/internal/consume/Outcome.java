package dev.warren.internal.consume;

import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import org.jspecify.annotations.Nullable;

/** What became of an event. Its route reports this after its transaction has ended. */
public sealed interface Outcome {
    Outcome CRASH_SUSPECT = new Failed(String.valueOf(Failure.CRASH_SUSPECT.reason()), null, Retries.NONE, false);

    /** Nothing remains to be stored. */
    enum Done implements Outcome {
        HANDLED,
        DUPLICATE,
        /** Stored until its predecessor is handled. */
        HELD,
        REPLAY_IGNORED
    }

    /** The route is paused, so the event comes again without counting as an attempt. */
    record Paused() implements Outcome {}

    /** Another process must handle the event, so it comes again without counting as an attempt. */
    record Postponed(String reason) implements Outcome {}

    /**
     * An attempt has failed.
     *
     * @param mayHaveCommitted whether the failure may have occurred after the commit
     */
    record Failed(String reason, @Nullable Throwable cause, Retries retries, boolean mayHaveCommitted)
            implements Outcome {

        /** For an exception that ended a transaction. */
        public static Failed inTransaction(Throwable cause, Retries retries, boolean mayHaveCommitted) {
            return new Failed(Failure.reasonOf(cause), cause, retries, mayHaveCommitted);
        }

        /** For an exception from code that has no side effects, such as a decoder or a decider. */
        public static Failed thrown(Throwable cause, Retries retries) {
            return new Failed(String.valueOf(Failure.of(cause).reason()), cause, retries, false);
        }

        /** A failure is retried unless no later attempt can succeed, or the retries exclude it. */
        public Failure classified() {
            if (cause == null) {
                return new Failure(reason, retries);
            }
            return isCausedByMessage()
                    ? Failure.permanent(reason)
                    : Failure.passing(reason).retried(retries);
        }

        /** Returns whether the exception is of a kind that is never retried. */
        public boolean isCausedByMessage() {
            return cause != null && FailedMessages.isDeadLetter(cause, retries);
        }

        /** Null where the reason says it all. */
        @Nullable
        String stackTrace() {
            return cause == null
                            || cause instanceof UnreadableMessageException
                            || (cause instanceof NonRetryableException && cause.getStackTrace().length == 0)
                    ? null
                    : StackTraces.of(cause);
        }
    }
}
