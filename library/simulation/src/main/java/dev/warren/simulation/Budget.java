package dev.warren.simulation;

/**
 * When a search gives up. Work is counted instead of timed, so that a verdict is the same on every machine.
 *
 * @param work in the units of a {@link WorkMeter}
 */
record Budget(int states, long work) {

    static final int MOST_STATES = 1_000_000;

    /** About ten seconds of CPU time. */
    static final Budget DEFAULT = new Budget(MOST_STATES, 3_000_000);

    /** The search has stopped without a finding. */
    static final class ExceededException extends RuntimeException {

        /** @param depth the length up to which every sequence of moves was checked */
        ExceededException(String name, int states, int depth) {
            super(
                    "%s is not verified: the search stopped at its limit of %s states. No sequence of up to %s moves has a fault."
                            .formatted(name, states, depth),
                    null,
                    false,
                    false);
        }
    }

    static Budget ofStates(int states) {
        return new Budget(states, Long.MAX_VALUE);
    }

    Budget less(long usedWork) {
        return new Budget(states, work - usedWork);
    }
}
