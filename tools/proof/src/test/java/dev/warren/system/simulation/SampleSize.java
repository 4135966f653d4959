package dev.warren.system.simulation;

/**
 * The number of simulated cases that a test tries: a tenth in {@code ./warren test}, all with {@code -Dwarren.long=true},
 * and a quarter otherwise.
 */
final class SampleSize {

    static final boolean REDUCED = Boolean.getBoolean("warren.test.quick");

    private SampleSize() {}

    static int of(int full) {
        if (REDUCED) {
            return full / 10;
        }
        return Boolean.getBoolean("warren.long") ? full : full / 4;
    }
}
