package dev.warren.edge.settings;

import java.util.function.Supplier;

/** The current values of {@link Live} records. */
public interface LiveSettings {

    /**
     * To be called once, when a bean is made. The supplier is thread-safe and never blocks.
     *
     * @param atStart as it was injected: what holds wherever nothing was changed
     */
    <R extends Record> Supplier<R> follow(R atStart);
}
