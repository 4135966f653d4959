package dev.warren.internal.consume;

import dev.warren.messaging.deadletters.DeadLetter;
import java.util.List;
import java.util.concurrent.Future;

/** Runs the service's handlers or decider on dead letters and rolls back the changes. */
public interface Trial {

    /** Tries the dead letters and returns the failure reason of each one that fails. */
    Future<List<String>> of(List<DeadLetter> letters);

    /** Returns whether a dead letter must not be tried. */
    default boolean skips(DeadLetter letter) {
        return false;
    }
}
