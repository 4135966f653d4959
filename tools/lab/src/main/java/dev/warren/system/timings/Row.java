package dev.warren.system.timings;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * One use of an interface.
 *
 * @param name the request or the command, with the placeholders of {@link Inputs}
 * @param largeInput describes the large input; null if the interface has none
 */
record Row(String name, Stage stage, @Nullable String largeInput, Probe probe) {

    /** When a row is timed. */
    enum Stage {
        /** Once, before SQL adds copies, which the other services and Stripe do not know. */
        CONSISTENT,
        /** Before and after the stored data grows tenfold. */
        READ,
        /** Once at the end, because it changes the stored data or does not depend on it. */
        LAST
    }

    interface Probe {
        /** Does what must not be timed. The result makes the call, checks its outcome and returns the answer's size. */
        Callable<Integer> prepare(Inputs inputs) throws Exception;
    }

    Row withLarge(String input) {
        return new Row(name, stage, input, probe);
    }

    Row in(Stage other) {
        return new Row(name, other, largeInput, probe);
    }
}
