package dev.warren.internal.spi;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.consume.ServicePauses;
import dev.warren.internal.deadletters.DeadLetterGroups;
import dev.warren.internal.deadletters.JdbcDeadLetters;
import dev.warren.internal.declarations.Events;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.handlers.HandlerDefinition;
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
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaModel;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * What the console reads and changes beyond the API. {@code Warren.unwrap} returns it, and its first call starts to
 * build the search index. Thread-safe.
 *
 * @param causeIndex the index without which each group of dead letters reads the whole table
 */
public record Operations(
        Declarations declared,
        Targets targets,
        DataSource database,
        DatabaseProbe probe,
        Statistics statistics,
        ScheduledEvents scheduledEvents,
        OperatorLog log,
        DeadLetterGroups deadLetterGroups,
        BackgroundIndex causeIndex,
        Search search) {

    /** What the service has declared. */
    public record Declarations(
            Participant participant,
            Contract<Object> contract,
            Events events,
            List<HandlerDefinition> handlers,
            Programs sagas) {}

    /** The parts of the service on which an operator acts. */
    public record Targets(
            Optional<Handlers> handlers,
            Consumers consumers,
            JdbcDeadLetters deadLetters,
            InstanceDeclarations instances) {}

    public static Operations start(
            Declarations service, Dependencies dependencies, MessagingConfiguration configuration, Targets targets) {
        Participant participant = service.participant();
        DataSource database = dependencies.database();
        var causeIndex = new BackgroundIndex(
                DeadLetterGroups.INDEX, DeadLetterGroups.INDEX_DEFINITION, database, configuration.migrations());
        var keys = new MessageKeys(subjects(service));
        var index = new SearchIndex(database, keys, configuration.migrations(), causeIndex);
        var messages = new StoredMessages(participant, database, keys, dependencies.clock());
        Duration claimAge = configuration.outbox().claimAge();
        index.start();
        return new Operations(
                service,
                targets,
                database,
                new DatabaseProbe(database),
                new Statistics(participant, service.handlers(), dependencies.meters()),
                new ScheduledEvents(participant, database, dependencies.clock(), claimAge),
                new OperatorLog(messages, service.contract().privacy()),
                new DeadLetterGroups(targets.deadLetters(), database),
                causeIndex,
                new Search(index, messages, service.sagas().names()));
    }

    private static MessageKeys.Decoder subjects(Declarations service) {
        var contract = service.contract();
        var messages = new EventMessages<>(service.participant(), contract);
        Events events = service.events();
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
        return contract.read(properties.getType(), json, ForeignMessage.ifMarked(properties, json));
    }

    /** Returns the name under which the decider is paused, or empty for a service with handlers. */
    public Optional<String> decider() {
        return targets.consumers().deciderPauses().map(it -> service());
    }

    /** Returns why the decider must not be paused. */
    public Optional<String> pauseRefusal() {
        return targets.consumers().pauseRefusal();
    }

    public Optional<ServicePauses> pauses() {
        return targets.handlers().map(Handlers::pauses).or(targets.consumers()::deciderPauses);
    }

    /** Returns the names of the handlers that only other instances have. */
    public List<String> otherHandlers() throws SQLException {
        return Sql.transact(database, targets.instances()::read)
                .otherHandlers(Declared.Kind.HANDLER)
                .map(it -> it.name().isEmpty() ? it.type() : it.name())
                .toList();
    }

    public String service() {
        return declared.participant().name();
    }

    /** Returns the steps of a saga, or empty if it is a hand-written decider. */
    public Optional<SagaModel<?>> sagaModel(String saga) {
        return declared.sagas().model(saga);
    }

    public ParkedSagas parkedSagas() {
        return new ParkedSagas(database);
    }

    /** Returns why the database does not answer now. Blocks for at most five seconds. */
    public Optional<String> databaseProblem() {
        return probe.problem();
    }

    void close() {
        search.index().close();
    }
}
