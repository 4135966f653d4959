package dev.warren.system.chaos.handlers;

/** What a handler does in one attempt. A transactional handler first stores its effect and publishes a follow-up. */
enum Behavior {
    SUCCEED(false),
    THROW_CHECKED(false),
    THROW_ERROR(false),
    /** Runs past its timeout and then returns. */
    HANG(false),
    SET_INTERRUPT_FLAG(false),
    SWALLOW_SQL_ERROR(true),
    /** Publishes a second follow-up, and rolls back to a savepoint before it. */
    ROLL_BACK_TO_SAVEPOINT(true),
    ROLL_BACK_CONNECTION(true),
    USE_MISSING_TABLE(true),
    /** Throws in every attempt. */
    ALWAYS_FAIL(false);

    final boolean needsTransaction;

    Behavior(boolean needsTransaction) {
        this.needsTransaction = needsTransaction;
    }
}
