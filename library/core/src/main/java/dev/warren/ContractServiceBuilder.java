package dev.warren;

import dev.warren.internal.decider.ServiceRuntime.Service;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.util.List;
import java.util.Optional;

/**
 * Starts a service whose events are described by a hand-written {@link Contract}, on an engine that a framework has
 * configured. Obtain it from {@link Warren#service(Participant, Contract, Messaging)}. Not thread-safe.
 *
 * @since 0.1.0
 */
public final class ContractServiceBuilder {

    private final Description service;
    private final Messaging engine;

    ContractServiceBuilder(Participant participant, Contract<?> contract, Messaging engine) {
        this.service = new Description(participant, contract);
        this.engine = engine;
    }

    /** Sets how requests and their replies are serialized. The default supports {@code java.time}. */
    public ContractServiceBuilder requestFormats(Formats formats) {
        service.requestFormats = formats;
        return this;
    }

    /** Adds the handlers for the requests that {@link Participant#answers()} lists. */
    public ContractServiceBuilder answers(List<Answer<?, ?>> answers) {
        service.answers.addAll(answers);
        return this;
    }

    /**
     * Starts the service in the background and returns immediately, so that the application can report its health while
     * the database is unavailable. Until the tables are up to date, commands fail with
     * {@link dev.warren.messaging.UnavailableException}.
     *
     * @throws IllegalStateException if the engine already runs a service
     */
    public <K extends Comparable<K>, S, I> Saga<I, S> start(Decider<K, S, I, Void> decider, States<K, S, I> states) {
        return ServiceStarter.startOn(
                engine,
                service,
                new Service<>(service.participant(), service.contract(), decider, states, Optional.empty()));
    }

    /** Like {@link #start(Decider, States)}, for a decider that calls other systems. */
    public <K extends Comparable<K>, S, I, F> Saga<I, S> start(
            Decider<K, S, I, F> decider, States<K, S, I> states, Effects<I, F> effects) {
        return ServiceStarter.startOn(
                engine,
                service,
                new Service<>(service.participant(), service.contract(), decider, states, Optional.of(effects)));
    }
}
