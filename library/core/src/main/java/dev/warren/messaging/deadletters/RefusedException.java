package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** Something that cannot be done about a dead letter as it is now; nothing was changed. The message says what to do instead. */
@API(status = STABLE)
public final class RefusedException extends RuntimeException {

    public enum Reason {
        NO_SUCH_DEAD_LETTER,
        NO_SUCH_REDRIVE,
        /** It is not parked: sent back, handled or discarded already. */
        NOT_PARKED,
        /** It was changed since the caller looked. */
        CHANGED_MEANWHILE,
        /** The inbox may have forgotten by now whether the message was handled. */
        OLDER_THAN_INBOX,
        /** Only the first part of its body was kept. */
        INCOMPLETE,
        /** Edited like this it would equal another dead letter. */
        ALIKE,
        REDRIVE_RUNNING
    }

    private final Reason reason;

    public RefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
