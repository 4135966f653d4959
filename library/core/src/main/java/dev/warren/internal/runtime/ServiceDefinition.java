package dev.warren.internal.runtime;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.decider.DeciderService;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.recovery.Subscriber;
import dev.warren.internal.support.Participant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link Engine} runs.
 *
 * @param decider executes the sagas if there are handlers; empty if the service needs none
 * @param handlers null if the decider consumes all events
 * @param unjournalled the consumed types that the journal does not keep
 * @param recoveryWarnings describes what a subscriber would repeat if a recovery gave it an event again
 */
public record ServiceDefinition<E, K extends Comparable<K>, S, I, F>(
        Participant participant,
        Contract<E> contract,
        Optional<DeciderService<E, K, S, I, F>> decider,
        Handlers.@Nullable Application handlers,
        Set<String> unjournalled,
        Function<Subscriber, List<String>> recoveryWarnings,
        boolean hasRecurringEvents) {}
