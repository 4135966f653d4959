package dev.warren.edge.settings;

import io.micronaut.context.annotation.Secondary;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/** For a service that follows nothing. */
@Singleton
@Secondary
final class FixedSettings implements LiveSettings {

    @Override
    public <R extends Record> Supplier<R> follow(R atStart) {
        return () -> atStart;
    }
}
