package dev.warren.internal.decider;

import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import java.util.Optional;

/** Holds the parts of a service that has a decider. */
public final class ServiceRuntime {

    private ServiceRuntime() {}

    /** What a service brings: who it is, what it says and hears, how it decides and stores, and what it does outside. */
    public record Service<E, K extends Comparable<K>, S, I, F>(
            Participant participant,
            Contract<E> contract,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects) {

        public Service {
            if (effects.isPresent()) {
                EffectDeadlines.require(states);
            }
        }
    }
}
