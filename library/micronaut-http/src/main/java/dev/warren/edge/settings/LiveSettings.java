package dev.warren.edge.settings;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.Supplier;
import org.apiguardian.api.API;

/** The current values of {@link Live} records. */
@API(status = STABLE)
public interface LiveSettings {

    /**
     * To be called once, when a bean is made. The supplier is thread-safe and never blocks.
     *
     * @param atStart as it was injected: what holds wherever nothing was changed
     */
    <R extends Record> Supplier<R> follow(R atStart);
}
