package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** An input of the {@link SagaEngine}. */
@API(status = INTERNAL)
public sealed interface Command {

    SagaKey key();

    /** @param input an input of the saga's decider */
    record SagaCommand(SagaKey key, Object input) implements Command {}

    /** The stored deadline of an instance has expired. */
    record SagaDeadline(SagaKey key) implements Command {}

    /** A program has declined to perform an effect, because it was too late for it. */
    record SagaCallSkipped(SagaKey key) implements Command {}
}
