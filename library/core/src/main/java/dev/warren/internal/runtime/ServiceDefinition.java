package dev.warren.internal.runtime;

import dev.warren.internal.decider.ServiceRuntime.Service;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.recovery.Subscriber;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Participant;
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
 * @param unjournalled the consumed types that the journal does not keep; by default those with personal data
 * @param recoveryWarnings describes what a subscriber would repeat if a recovery gave it an event again
 */
public record ServiceDefinition<E, K extends Comparable<K>, S, I, F>(
        Participant participant,
        Contract<E> contract,
        Optional<Service<E, K, S, I, F>> decider,
        Handlers.@Nullable Application handlers,
        Optional<Set<String>> unjournalled,
        Function<Subscriber, List<String>> recoveryWarnings,
        boolean hasRecurringEvents) {

    /** Defines a service with a hand-written contract. */
    public ServiceDefinition(
            Participant participant,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> decider,
            Handlers.@Nullable Application handlers) {
        this(participant, contract, decider, handlers, Optional.empty(), it -> List.of(), false);
    }

    boolean isJournalled(String type) {
        return unjournalled
                .map(it -> !it.contains(type))
                .orElseGet(() -> contract.privacy().isImpersonal(type));
    }
}
