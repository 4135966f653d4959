package dev.warren;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.deadletters.DeadLetterGroups;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.handlers.Handlers;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.BackgroundIndex;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.runtime.Consumers;
import dev.warren.internal.runtime.Dependencies;
import dev.warren.internal.runtime.MessageKeys;
import dev.warren.internal.runtime.Search;
import dev.warren.internal.runtime.SearchIndex;
import dev.warren.internal.runtime.StoredMessages;
import dev.warren.internal.saga.Programs;
import dev.warren.messaging.Contract;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaModel;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** What the console reads and changes beyond the stable API of {@link Warren}. Thread-safe. */
public final class Operations {

    private final String service;
    private final Programs sagas;
    private final Statistics statistics;
    private final ScheduledEvents scheduledEvents;
    private final OperatorLog log;
    private final DeadLetterGroups deadLetterGroups;
    private final BackgroundIndex causeIndex;
    private final Search search;
    private final DataSource database;
    private final DatabaseProbe probe;
    private final Targets targets;

    /** The parts of the service on which an operator acts. */
    record Targets(
            Optional<Handlers> handlers,
            Consumers consumers,
            JdbcDeadLetters deadLetters,
            InstanceDeclarations instances) {}

    Operations(
            Description description,
            Dependencies infrastructure,
            MessagingConfiguration configuration,
            Targets targets) {
        var participant = description.participant();
        service = description.name;
        sagas = description.sagas.programs(description.codec, description.events());
        statistics = new Statistics(participant, description.declaredHandlers(), infrastructure.meters());
        scheduledEvents = new ScheduledEvents(
                participant,
                infrastructure.database(),
                infrastructure.clock(),
                configuration.outbox().claimAge());
        deadLetterGroups = new DeadLetterGroups(targets.deadLetters(), infrastructure.database());
        causeIndex = new BackgroundIndex(
                DeadLetterGroups.INDEX,
                DeadLetterGroups.INDEX_DEFINITION,
                infrastructure.database(),
                configuration.migrations());
        var keys = new MessageKeys(subjects(description));
        var index = new SearchIndex(infrastructure.database(), keys, configuration.migrations(), causeIndex);
        var messages = new StoredMessages(participant, infrastructure.database(), keys, infrastructure.clock());
        log = new OperatorLog(messages, description.contract().privacy());
        probe = new DatabaseProbe(infrastructure.database());
        search = new Search(index, messages, sagas.names());
        this.targets = targets;
        database = infrastructure.database();
        index.start();
    }

    private static MessageKeys.Decoder subjects(Description description) {
        var participant = description.participant();
        var contract = description.contract();
        var messages = new EventMessages<>(participant, contract);
        Events events = description.events();
        if (events.definitions().isEmpty()) {
            // The subjects of a hand-written contract are UUIDs, which the header shows.
            return (properties, body) -> null;
        }
        return (properties, body) -> {
            boolean isReceived =
                    PlainMessages.isIdentified(properties) || !contract.types().contains(properties.getType());
            Object event =
                    isReceived ? messages.read(properties, body).event() : readPublished(contract, properties, body);
            return events.definition(event.getClass()).subject().apply(event);
        };
    }

    private static Object readPublished(Contract<?> contract, BasicProperties properties, byte[] body) {
        byte[] json = Encodings.asJson(properties, body).orElse(body);
        return ForeignMessage.read(
                contract.read(), properties.getType(), json, ForeignMessage.ifMarked(properties, json));
    }

    public Search search() {
        return search;
    }

    /** Returns empty for a service with a decider. */
    public Optional<Handlers> handlers() {
        return targets.handlers();
    }

    /** Returns the name under which the decider is paused, or empty for a service with handlers. */
    public Optional<String> decider() {
        return targets.consumers().deciderPauses().map(it -> service);
    }

    /** Returns why the decider must not be paused. */
    public Optional<String> pauseRefusal() {
        return targets.consumers().pauseRefusal();
    }

    public Optional<ServicePauses> pauses() {
        return handlers().map(Handlers::pauses).or(targets.consumers()::deciderPauses);
    }

    /** Returns the names of the handlers that only other instances have. */
    public List<String> otherHandlers() throws SQLException {
        return Sql.transact(database, targets.instances()::read)
                .otherHandlers(Declared.Kind.HANDLER)
                .map(it -> it.name().isEmpty() ? it.type() : it.name())
                .toList();
    }

    public String service() {
        return service;
    }

    /** Returns the steps of a saga, or empty if it is a hand-written decider. */
    public Optional<SagaModel<?>> sagaModel(String saga) {
        return sagas.model(saga);
    }

    public ParkedSagas parkedSagas() {
        return new ParkedSagas(database);
    }

    /** Returns why the database does not answer now. Blocks for at most five seconds. */
    public Optional<String> databaseProblem() {
        return probe.problem();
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
        search.index().close();
    }
}
