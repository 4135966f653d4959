package dev.warren.saga.crash;

import java.util.SplittableRandom;
import java.util.UUID;

/** What a participant does with one trip. It follows from the trip's id, which contains the seed. */
enum Behaviour {
    ACCEPTS,
    REFUSES,
    /** Does what is requested, but never answers. */
    SILENT,
    /** Answers only after the step has timed out. */
    LATE;

    static Behaviour of(UUID trip, String participant) {
        long seed = new SplittableRandom(trip.getMostSignificantBits() + participant.hashCode()).nextLong();
        return switch (new SplittableRandom(seed + trip.getLeastSignificantBits()).nextInt(15)) {
            case 0 -> REFUSES;
            case 1 -> SILENT;
            case 2 -> LATE;
            default -> ACCEPTS;
        };
    }
}
