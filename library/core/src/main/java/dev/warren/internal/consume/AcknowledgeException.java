package dev.warren.internal.consume;

/** Rolls back a handler's changes. Its event then counts as handled, without another call. */
public final class AcknowledgeException extends Exception {

    /** Without a cause, so that an SQL error behind it is not taken for a conflict or an outage. */
    public AcknowledgeException(Exception signal) {
        super(signal.getClass().getName(), null, false, false);
    }
}
