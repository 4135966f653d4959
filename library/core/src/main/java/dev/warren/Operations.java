package dev.warren;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Messaging;
import dev.warren.messaging.deadletters.DeadLetterGroups;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.migrations.BackgroundIndex;
import dev.warren.saga.SagaModel;
import dev.warren.saga.store.Programs;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** What the console reads and changes beyond the stable API of {@link Warren}. Thread-safe. */
@API(status = INTERNAL)
public final class Operations {

    private final String service;
    private final Programs sagas;
    private final Statistics statistics;
    private final ScheduledEvents scheduledEvents;
    private final OperatorLog log;
    private final DeadLetterGroups deadLetterGroups;
    private final BackgroundIndex causeIndex;

    Operations(Description description, Messaging messaging, List<HandlerDefinition> handlers) {
        var infrastructure = messaging.infrastructure();
        var participant = description.participant();
        service = description.name;
        sagas = description.sagas.programs(description.codec, description.events());
        statistics = new Statistics(participant, handlers, infrastructure.meters());
        scheduledEvents = new ScheduledEvents(participant, infrastructure.database(), infrastructure.clock());
        log = new OperatorLog(infrastructure.database(), infrastructure.clock());
        deadLetterGroups = new DeadLetterGroups(messaging.deadLetters().orElseThrow(), infrastructure.database());
        causeIndex = new BackgroundIndex(
                DeadLetterGroups.INDEX,
                DeadLetterGroups.INDEX_DEFINITION,
                infrastructure.database(),
                messaging.configuration().migrations());
        causeIndex.start();
    }

    public String service() {
        return service;
    }

    /** Returns the steps of a saga, or empty if it is a hand-written decider. */
    public Optional<SagaModel<?>> sagaModel(String saga) {
        return sagas.model(saga);
    }

    public Statistics statistics() {
        return statistics;
    }

    public ScheduledEvents scheduledEvents() {
        return scheduledEvents;
    }

    public OperatorLog log() {
        return log;
    }

    public DeadLetterGroups deadLetterGroups() {
        return deadLetterGroups;
    }

    /** Returns the index without which each group of dead letters reads the whole table. */
    public BackgroundIndex causeIndex() {
        return causeIndex;
    }

    void close() {
        causeIndex.close();
    }
}
