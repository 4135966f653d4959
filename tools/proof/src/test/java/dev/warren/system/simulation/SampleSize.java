package dev.warren.system.simulation;

/** The number of simulated cases that a test tries: a tenth in {@code ./warren test}, and all of them in any other run. */
final class SampleSize {

    static final boolean REDUCED = Boolean.getBoolean("warren.test.quick");

    private SampleSize() {}

    static int of(int full) {
        return REDUCED ? full / 10 : full;
    }
}
