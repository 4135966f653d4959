package dev.warren.system.backup;

import java.util.Locale;

/** A file of PostgreSQL's write-ahead log, of the standard size. */
record Segment(String timeline, long number) {

    static final long BYTES = 16L << 20;

    private static final int PER_FOLDER = 256;

    static Segment named(String name) {
        long high = Long.parseLong(name, 8, 16, 16);
        return new Segment(name.substring(0, 8), high * PER_FOLDER + Long.parseLong(name, 16, 24, 16));
    }

    Segment next() {
        return new Segment(timeline, number + 1);
    }

    /** Returns the folder in which pgBackRest keeps it. */
    String folder() {
        return String.format(Locale.ROOT, "%s%08X", timeline, number / PER_FOLDER);
    }

    String name() {
        return String.format(Locale.ROOT, "%s%08X", folder(), number % PER_FOLDER);
    }
}
