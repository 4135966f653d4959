package dev.warren.system.chaos.handlers;

/** A guarantee that a run has broken. */
record Violation(Kind kind, String detail) {

    enum Kind {
        EFFECT_LOST,
        EFFECT_REPEATED,
        /** An attempt that fails has left an effect. */
        FAILED_EFFECT_COMMITTED,
        UNCOMMITTED_MESSAGE_DELIVERED,
        /** An attempt that does not fail was counted, or there were more attempts than the retries allow. */
        EXTRA_ATTEMPT,
        MESSAGE_ID_CHANGED,
        DEAD_LETTER_MISSING,
        DEAD_LETTER_UNEXPECTED,
        DEAD_LETTER_WRONG,
        FOLLOW_UP_LOST,
        FOLLOW_UP_REPEATED,
        ROLLED_BACK_FOLLOW_UP_DELIVERED,
        OUT_OF_ORDER,
        BACKLOG_LEFT,
        NOT_RESUMED,
        /** Health reported a gap although nothing was lost. */
        FALSE_ALARM,
        LOSS_NOT_REPORTED,
        /** A gap closed without a dismissal, although the journal lacks a type. */
        GAP_CLOSED_WITHOUT_PROOF,
        GAP_LEFT_OPEN
    }

    @Override
    public String toString() {
        return kind + ": " + detail;
    }
}
