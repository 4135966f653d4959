package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.effects.EffectDeadlines;
import java.util.Optional;
import org.apiguardian.api.API;

/** Holds the parts of a service that has a decider. */
@API(status = INTERNAL)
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
