package dev.warren.simulation.generated;

/** A construct of a definition, or a circumstance that an instance meets. */
enum Feature {
    COMMAND,
    NOTIFICATION,
    CALL,
    WAIT,
    NO_TIMEOUT,
    SLEEP,
    SLEEP_UNTIL,
    CONDITION,
    PARALLEL,
    LIST,
    LOOP,
    ALTERNATIVE,
    CONTINUES_ON_TIMEOUT,
    PIVOT,
    REMINDER,
    RETRIES,
    CONFIRMED_COMPENSATION,
    COMPENSATING_CALL,
    ONLY_COMPENSATES,
    SHARED_REPLIES,
    START_EVENT,
    CANCEL_EVENT,
    UPDATE,
    ORDERED_UPDATE,
    LIMITED_UPDATE,
    STARTING_UPDATE,
    /** Changes the conditions, the lists and the time of {@code sleepUntil}. */
    EXTENDING_UPDATE,

    CANCEL_CALL,
    TWO_INSTANCES,
    PAUSE,
    CRASH,
    ROLLING_RELEASE,
    BROKER_OUTAGE,
    DOWNTIME,
    CHANGED_DEFINITION;

    boolean isConstruct() {
        return compareTo(CANCEL_CALL) < 0;
    }
}
