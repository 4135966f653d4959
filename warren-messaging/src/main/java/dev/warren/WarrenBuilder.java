package dev.warren;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Repeats.Repeat;
import dev.warren.Warren.Handler;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Messaging.Surroundings;
import dev.warren.messaging.MessagingConfiguration.OutboxConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Settings;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.time.DatabaseClock;
import dev.warren.messaging.tracing.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** How a service publishes and consumes; all but {@link #database} and {@link #broker} may be left as it is. */
public final class WarrenBuilder {

    private final String name;
    private final Set<Class<?>> publishes = new LinkedHashSet<>();
    private final Map<Class<?>, Handler<Object>> handlers = new LinkedHashMap<>();
    private final List<Repeat> repeats = new ArrayList<>();
    private final Map<String, Object> settings = new HashMap<>();
    private @Nullable DataSource database;
    private @Nullable Transactions transactions;
    private @Nullable ConnectionFactory broker;
    private List<Address> nodes = List.of();
    private MeterRegistry meters = Metrics.globalRegistry;
    private Duration patience = Duration.ofMinutes(1);
    private ObjectMapper json = JsonMapper.builder()
            .findAndAddModules()
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    WarrenBuilder(String name) {
        this.name = name;
        // The tables of the application are its own affair, and nobody else makes its queues.
        settings.put("messaging.migrations.application-scripts", false);
        settings.put("messaging.topology.declare", true);
    }

    /** The service's own PostgreSQL; a few tables are added there. */
    public WarrenBuilder database(DataSource database) {
        this.database = database;
        return this;
    }

    /** Who manages the transactions in which events are handled, if not JDBC itself; they are on the same database. */
    public WarrenBuilder transactions(Transactions transactions) {
        this.transactions = transactions;
        return this;
    }

    /** @param uri such as {@code amqp://user:password@host:5672/vhost}, or {@code amqps://…} */
    public WarrenBuilder broker(String uri) {
        var factory = new ConnectionFactory();
        try {
            if (!uri.matches("amqps?://.*")) {
                throw new IllegalArgumentException("it begins otherwise");
            }
            factory.setUri(uri);
        } catch (URISyntaxException | GeneralSecurityException | IllegalArgumentException e) {
            // It may hold a password, which is for nobody's log.
            throw new IllegalArgumentException(
                    "the broker's address must read amqp://user:password@host:5672/vhost or amqps://…: "
                            + (e instanceof URISyntaxException wrong ? wrong.getReason() : e.getMessage()));
        }
        return broker(factory);
    }

    /** For whoever sets more than an address. */
    public WarrenBuilder broker(ConnectionFactory broker) {
        return broker(broker, List.of(new Address(broker.getHost(), broker.getPort())));
    }

    /** @param nodes of a cluster, any of which will do */
    public WarrenBuilder broker(ConnectionFactory broker, List<Address> nodes) {
        this.broker = broker;
        this.nodes = nodes;
        return this;
    }

    /** The events that this service publishes; their names begin with one noun, which no other service's do. */
    public WarrenBuilder publishes(Class<?>... events) {
        publishes.addAll(List.of(events));
        return this;
    }

    /** Handles events of a type, whoever publishes them. */
    @SuppressWarnings("unchecked") // by their class, events find the handler that was given for it
    public <E> WarrenBuilder on(Class<E> event, Handler<? super E> handler) {
        if (handlers.putIfAbsent(event, (Handler<Object>) handler) != null) {
            throw new IllegalArgumentException("%s has a handler already".formatted(event.getName()));
        }
        return this;
    }

    /**
     * Publishes an event again and again, once for all instances of the service. Of the times at which none of them runs, one at the most is made up for.
     *
     * {@snippet :
     * .repeats(now -> now.truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS), DayEnded::new)
     * }
     *
     * @param next the first time after another at which it is to be published
     * @param event as it is published at that time
     */
    public WarrenBuilder repeats(UnaryOperator<Instant> next, Function<Instant, ?> event) {
        repeats.add(new Repeat(next, event));
        return this;
    }

    /** How records become JSON, if not as usual. */
    public WarrenBuilder json(ObjectMapper json) {
        this.json = json;
        return this;
    }

    /** Where figures go, if not to Micrometer's global registry. */
    public WarrenBuilder meters(MeterRegistry meters) {
        this.meters = meters;
        return this;
    }

    /**
     * Sets one of the runtime's settings.
     *
     * @param setting such as {@code messaging.batch-size}
     * @throws IllegalArgumentException if there is none of that name, or with values of that type
     */
    public WarrenBuilder set(String setting, Object value) {
        var type = Messaging.SETTINGS.stream()
                .flatMap(group -> Settings.of(group).stream())
                .filter(known -> known.name().equals(setting))
                .map(known -> MethodType.methodType((Class<?>) rawOf(known.type()))
                        .wrap()
                        .returnType())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no setting " + setting));
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "%s takes %s but was %s".formatted(setting, type.getSimpleName(), value));
        }
        settings.put(setting, value);
        return this;
    }

    /** How long {@link #start} waits for a database that cannot be used, if not for a minute. */
    public WarrenBuilder patience(Duration patience) {
        this.patience = patience;
        return this;
    }

    /**
     * Makes the tables that are missing, and goes on in the background: the broker need not be there.
     *
     * @throws IllegalArgumentException if something is missing, or contradicts another, saying what
     * @throws IllegalStateException if the database cannot be used, with the reason
     */
    public Warren start() throws InterruptedException {
        DataSource tables = given(database, "database");
        ConnectionFactory connections = given(broker, "broker");
        var events = events();
        var published = names(publishes);
        var participant = participant();
        var contract = events.contract(published);
        var clock = new DatabaseClock(Clock.systemUTC());
        // There may be several services in one process.
        var ownMeters = new CompositeMeterRegistry();
        ownMeters.config().commonTags("service", name);
        ownMeters.add(meters);
        Settings.Source source = (setting, type) -> settings.get(setting);
        var messaging = new Messaging(
                source,
                new Surroundings(
                        connections,
                        nodes,
                        tables,
                        transactions == null ? Transactions.of(tables) : transactions,
                        List.of(),
                        ownMeters,
                        Tracing.none(),
                        clock));
        Consumer<List<Message>> relay = it -> messaging.runtime().orElseThrow().relay(it);
        var publisher = new Publisher(
                participant,
                contract,
                tables,
                clock,
                Settings.read(OutboxConfiguration.class, source).claimAge(),
                relay);
        var service = new Handlers(handlers, publisher, relay);
        messaging.serve(participant, contract, service, service);
        var repeating = new Repeats(name, repeats, publisher, tables, clock);
        var warren = new Warren(messaging, publisher, service, repeating);
        try {
            messaging.awaitTables(patience);
            repeating.start();
            return warren;
        } catch (InterruptedException | RuntimeException e) {
            warren.close();
            throw e;
        } catch (SQLException e) {
            warren.close();
            throw new IllegalStateException("%s cannot start: %s".formatted(name, e.getMessage()), e);
        }
    }

    /**
     * All that the service publishes and consumes as an AsyncAPI 3 document in JSON, for those who have no records of it. Needs {@code
     * com.github.victools:jsonschema-generator} among the dependencies, if only of a test that writes the document down.
     */
    public String asyncApi() {
        return AsyncApi.of(participant(), events().types(), json).toPrettyString();
    }

    private Events events() {
        return new Events(
                json, Stream.concat(publishes.stream(), handlers.keySet().stream()).toList());
    }

    private Participant participant() {
        return new Participant(name, noun(names(publishes)), names(handlers.keySet()));
    }

    private static Type rawOf(Type type) {
        return type instanceof ParameterizedType generic ? generic.getRawType() : type;
    }

    private <T> T given(@Nullable T part, String method) {
        if (part == null) {
            throw new IllegalArgumentException(
                    "%s has no %s: call .%s(…) before .start()".formatted(name, method, method));
        }
        return part;
    }

    private static Set<String> names(Set<Class<?>> events) {
        return events.stream().map(Events::nameOf).collect(Collectors.toSet());
    }

    private String noun(Set<String> published) {
        var nouns = published.stream().map(Events::nounOf).distinct().sorted().toList();
        if (nouns.size() > 1) {
            throw new IllegalArgumentException(
                    "%s publishes events about %s: one service publishes events about one thing, and is the only one that does"
                            .formatted(name, String.join(" and ", nouns)));
        }
        return nouns.isEmpty() ? name : nouns.getFirst();
    }
}
