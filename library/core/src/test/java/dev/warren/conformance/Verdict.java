package dev.warren.conformance;

/** How a combination ended, with the words of Warren or the findings of the checker. */
record Verdict(Kind kind, String details) {

    enum Kind {
        /** Every effect happened exactly once and in order, and nothing is left over. */
        WORKS,
        /** The service did not start, and the error names the true cause. */
        REFUSED,
        /** Health names the true problem, and nothing is missing that this problem does not explain. */
        REPORTED,
        /** The combination could not run on this machine. */
        LEFT_OUT,
        FAILED
    }

    @Override
    public String toString() {
        return (kind.name().replace('_', ' ') + " " + details).strip();
    }
}
