package dev.warren.internal.events;

import dev.warren.internal.codec.Contract;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A contract that is made of functions, for events without an annotation. */
public record TestContract<E>(
        Function<E, String> typeOf,
        BiFunction<String, byte[], E> reader,
        Function<E, byte[]> writer,
        Function<E, UUID> subjectOf,
        Function<E, Optional<UUID>> correlationOf)
        implements Contract<E> {

    @Override
    public Set<String> types() {
        return Set.of();
    }

    @Override
    public String type(E event) {
        return typeOf.apply(event);
    }

    @Override
    public URI schema(String type) {
        return URI.create("urn:test:" + type);
    }

    @Override
    public E read(String type, byte[] json) {
        return reader.apply(type, json);
    }

    @Override
    public byte[] write(String type, E event) {
        return writer.apply(event);
    }

    @Override
    public UUID subject(E event) {
        return subjectOf.apply(event);
    }

    @Override
    public Optional<UUID> correlation(E event) {
        return correlationOf.apply(event);
    }
}
