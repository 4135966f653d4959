package dev.warren.internal.consume;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.broker.MessageTooLargeException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** What became of an event. Its route reports this after its transaction has ended. */
public sealed interface Outcome {
    Outcome CRASH_SUSPECT = Failed.permanent("Redelivery limit exceeded; the message may be crashing its consumer");

    /** Nothing remains to be stored. */
    enum Done implements Outcome {
        HANDLED,
        DUPLICATE,
        /** Recorded in the inbox without a call, because its handler also gets it in an older version. */
        SECOND_COPY,
        /** Stored until its predecessor is handled. */
        HELD,
        /** Recorded in the inbox without a call, because its person was erased while it waited. */
        ERASED,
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

        static Failed permanent(String reason) {
            return new Failed(reason, null, Retries.NONE, false);
        }

        /** For an exception that ended a transaction. */
        public static Failed inTransaction(Throwable cause, Retries retries, boolean mayHaveCommitted) {
            return new Failed(reasonOf(cause), cause, retries, mayHaveCommitted);
        }

        public static String reasonOf(Throwable cause) {
            return (cause instanceof SQLException ? "cannot be stored: " : "cannot be handled: ")
                    + Failures.reason(cause);
        }

        /** For an exception from code that has no side effects, such as a decoder or a decider. */
        public static Failed thrown(Throwable cause, Retries retries) {
            String reason = rejectsMessage(cause) || cause instanceof NonRetryableException
                    ? String.valueOf(cause.getMessage())
                    : "the decider threw " + cause;
            return new Failed(reason, cause, retries, false);
        }

        /** A failure is retried unless no later attempt can succeed, or the retries exclude it. */
        public Failure classified() {
            return new Failure(reason, isCausedByMessage() ? Retries.NONE : retries);
        }

        /** Returns whether the exception is of a kind that is never retried. */
        public boolean isCausedByMessage() {
            return cause != null
                    && (Failures.isAboutValues(cause)
                            || rejectsMessage(cause)
                            || Failures.causes(cause).stream()
                                    .anyMatch(it -> it instanceof NonRetryableException || retries.excludes(it)));
        }

        private static boolean rejectsMessage(Throwable cause) {
            return cause instanceof UnreadableMessageException || cause instanceof MessageTooLargeException;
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
