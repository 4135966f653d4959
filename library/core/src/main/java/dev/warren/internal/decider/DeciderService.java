package dev.warren.internal.decider;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.States;
import java.util.Optional;

/** A service's decider, with the storage of its states and the code that performs its effects. */
public record DeciderService<E, K extends Comparable<K>, S, I, F>(
        Participant participant,
        Contract<E> contract,
        Decider<K, S, I, F> decider,
        States<K, S, I> states,
        Optional<Effects<I, F>> effects) {

    public DeciderService {
        if (effects.isPresent()) {
            EffectDeadlines.require(states);
        }
    }

    public DeciderService<E, K, S, I, F> withParticipant(Participant running) {
        return new DeciderService<>(running, contract, decider, states, effects);
    }
}
