package dev.warren.edge.settings;

import java.util.function.Supplier;

/**
 * Provides the current values of {@link Live} records. Without the warren-settings module and its
 * {@code warren.settings.file} setting, the values never change.
 *
 * @since 0.1.0
 */
public interface LiveSettings {

    /**
     * Returns a supplier of the record's current values. Call this method once, when your bean is created, and call the
     * supplier each time you need a value. The supplier is thread-safe and never blocks.
     *
     * @param atStart the injected {@link Live} record, whose values apply to every setting that has not been changed
     */
    <R extends Record> Supplier<R> follow(R atStart);
}
