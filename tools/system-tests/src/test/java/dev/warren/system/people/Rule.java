package dev.warren.system.people;

/** What a shop expects of Warren, whatever its people do. */
enum Rule {
    NEVER_UNIT_AND_MONEY,
    NEVER_NEITHER,
    ONE_PARCEL_FOR_EACH_SHIPMENT,
    PARCEL_GOES_TO_THE_LAST_ADDRESS,
    VERSION_IS_OBEYED,
    KEY_MAKES_A_REPEAT,
    SUPPORT_STAYS_IN_ITS_ROLE,
    EXPORTED_PERIOD_NEVER_CHANGES,
    FILES_ADD_UP_TO_THE_BOOKS,
    WHAT_IS_OWED_IS_LISTED,
    REMEDY_WORKS,
    NO_MESSAGE_IS_REJECTED;

    /** Ends a history. It has no stack trace, because the history explains it. */
    static final class Broken extends RuntimeException {

        private static final long serialVersionUID = 1L;

        final Rule rule;

        private Broken(Rule rule, String detail) {
            super(rule + ": " + detail, null, false, false);
            this.rule = rule;
        }
    }

    /** @throws Broken unless the condition holds */
    void require(boolean holds, String otherwise, Object... values) {
        if (!holds) {
            throw new Broken(this, otherwise.formatted(values));
        }
    }
}
