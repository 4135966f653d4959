package dev.warren.messaging.deadletters;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The types of the dead-letter audit log; see {@link DeadLetters#auditLog}. Each entry is written in the same
 * transaction as its action.
 *
 * @since 0.1.0
 */
public final class Audit {

    private Audit() {}

    /** An action on a dead letter. */
    public enum Action {
        REDRIVEN,
        EDITED,
        DISCARDED,
        /** The dead letter was deleted because the personal data of its subject was erased. */
        ERASED,
        RESTORED
    }

    /**
     * One action in the audit log.
     *
     * @param byWhom who performed the action; read it with {@link #actor()}
     * @param note the reason that was given, or null
     */
    public record Entry(
            Action action, String byWhom, @Nullable String note, Instant at) {

        /** Returns who performed the action. */
        public String actor() {
            return byWhom;
        }
    }
}
