package dev.warren.simulation.generated;

/** Reports the checks of one instance. */
record Verdict(Report report, Evidence evidence, long seed) {

    void check(Rule rule, boolean holds, Object subject) {
        report.check(rule, holds, () -> "%s in round %s: %s".formatted(subject, seed, evidence));
    }
}
