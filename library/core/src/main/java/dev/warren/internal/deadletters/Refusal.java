package dev.warren.internal.deadletters;

import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import java.time.Instant;

/**
 * Why a parked dead letter is not redriven.
 *
 * @param cause has no value of the dead letter, so that a forecast can count it
 */
record Refusal(Reason reason, String cause, String remedy) {

    static final Refusal DUPLICATE_ID = new Refusal(
            Reason.DUPLICATE_ID,
            "its message id was already handled, skipped or redriven, so no handler would be called",
            "Discard it, or edit it and give it a new message id to have it handled anyway");

    static Refusal incomplete(long stored, long whole) {
        return new Refusal(
                Reason.INCOMPLETE,
                "the body is truncated and must be edited first",
                ("It holds only the first %s of the message's %s bytes. Edit it to supply a complete body, or discard"
                                + " it and have the publisher send a smaller message")
                        .formatted(stored, whole));
    }

    static Refusal olderThanInbox(Instant failedAt, Instant forgotten) {
        return new Refusal(
                Reason.OLDER_THAN_INBOX,
                "older than the inbox's retention period, so a redrive requires force",
                ("It first failed at %s, but the inbox can only detect duplicates of messages handled since %s. Check"
                                + " that no copy of this message was already handled, then redrive it with force")
                        .formatted(failedAt, forgotten));
    }

    RefusedException about(DeadLetter letter) {
        return new RefusedException(
                reason, "Dead letter %s was not redriven: %s. %s".formatted(letter.id(), cause, remedy));
    }
}
