package dev.warren.system.simulation;

/** The number of simulated cases that a test tries: all with {@code -Dwarren.long=true}, and a tenth otherwise. */
final class SampleSize {

    private SampleSize() {}

    static int of(int full) {
        return Boolean.getBoolean("warren.long") ? full : full / 10;
    }
}
