package dev.warren;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.EventTypes;
import dev.warren.internal.codec.Jackson2Codec;
import dev.warren.internal.consume.ErasedDeliveries;
import dev.warren.internal.consume.Limits;
import dev.warren.internal.declarations.EventDefinition;
import dev.warren.internal.declarations.EventWriter;
import dev.warren.internal.declarations.Events;
import dev.warren.internal.declarations.ReservedQueues;
import dev.warren.internal.declarations.SagaCatalog;
import dev.warren.internal.events.ErasedTenants;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.Invocation;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.publish.RecurringEvent;
import dev.warren.internal.runtime.DeclaredEvents;
import dev.warren.internal.runtime.Hosting;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Routes;
import dev.warren.messaging.ConsumeInterceptor;
import dev.warren.messaging.PublishInterceptor;
import dev.warren.messaging.Retries;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a service publishes, consumes and answers, as its builder collects it, and what follows from that. */
final class Description {

    final String name;
    final Set<Class<?>> published = new LinkedHashSet<>();
    final Set<Class<?>> consumed = new LinkedHashSet<>();
    final List<HandlerBuilder<?>> handlers = new ArrayList<>();
    final List<ConsumeInterceptor> consumeInterceptors = new ArrayList<>();
    final List<PublishInterceptor> publishInterceptors = new ArrayList<>();
    final Map<Class<?>, Retries> retries = new HashMap<>();

    /** The events of listeners whose beans a framework has replaced. Their settings may be left without a handler. */
    final Set<Class<?>> ofReplacedListeners = new HashSet<>();

    final List<RecurringEvent> repeats = new ArrayList<>();
    final List<Answer<?, ?>> answers = new ArrayList<>();

    /** The published classes that a starter has chosen by the prefix of their name. */
    final Set<Class<?>> inferred = new HashSet<>();

    final Map<Class<?>, Set<String>> removedFields = new HashMap<>();
    Consumer<Class<?>> onFirstWrite = event -> {};

    boolean catchesUp;
    boolean managesTransactions;

    /** Whether a framework holds back the application's code until the start has returned. */
    boolean waitsForStart;

    final Map<Class<?>, EventDefinition> named = new HashMap<>();
    final Map<Class<?>, Events.Upcast> upcasts = new LinkedHashMap<>();
    final Map<Class<?>, Type> genericTypes = new HashMap<>();

    /** For errors: the name of a listener of each class. */
    final Map<Class<?>, String> listeners = new HashMap<>();

    final Routing routing = new Routing();
    final SagaCatalog sagas = new SagaCatalog();

    @Nullable
    Class<?> erasingEvent;

    List<Class<?>> aboutErased = List.of();

    private final Jackson2Codec defaultCodec = Jackson2Codec.byDefault();
    ObjectMapper json = defaultCodec.mapper();
    CheckedCodec codec = defaultCodec;

    final Map<String, Supplier<Optional<String>>> healthDetails = new HashMap<>();

    Runnable beforeAwaitIdle = () -> {};

    Formats requestFormats = new Formats(new JavaTimeModule());

    /** Set for a service of the shop, whose names and formats do not follow from event classes. */
    @Nullable
    Hosting hosting;

    Description(String name) {
        this.name = name;
    }

    DeclaredEvents declaredEvents() {
        return new DeclaredEvents(
                name, Set.copyOf(published), Set.copyOf(consumed), erasingEvent, aboutErased, requests(), catchesUp);
    }

    /** The hosting stands for the declared classes from now on, because they have no {@link Event} annotation. */
    void host(Hosting hosting) {
        this.hosting = hosting;
        requestFormats = hosting.requestFormats();
        published.clear();
        consumed.clear();
        erasingEvent = null;
    }

    /** A hosted service takes its events from the hosting and starts only its decider, so it would ignore these. */
    void requireNothingBesides(Hosting hosting) {
        boolean hasEvents = !published.isEmpty() || !consumed.isEmpty() || erasingEvent != null;
        boolean hasOtherWork = !handlers.isEmpty() || !sagas.isEmpty() || !repeats.isEmpty();
        if (hasEvents || hasOtherWork || catchesUp != hosting.participant().catchesUp()) {
            throw new IllegalArgumentException(
                    ("%s runs one decider, so it cannot have handlers, sagas or recurring events. Declare its events"
                                    + " and catchesUp() in its ServiceDescription, and not on the configured builder")
                            .formatted(name));
        }
    }

    @SuppressWarnings("unchecked") // a permitted subclass of E is an E
    <E> void addHandler(@Nullable String name, Class<E> type, Consumer<HandlerBuilder<E>> options) {
        for (Class<?> event : EventTypes.of(type, this::isEvent)) {
            var handler = new HandlerBuilder<>(name, (Class<E>) event);
            add(handler, options);
            if (name == null && event != type) {
                handler.limits = handler.limits.sharedBy(type);
            }
        }
    }

    private <E> void add(HandlerBuilder<E> handler, Consumer<HandlerBuilder<E>> options) {
        if (handlers.stream()
                .anyMatch(it -> it.event().equals(handler.event()) && Objects.equals(it.name(), handler.name()))) {
            throw new IllegalArgumentException(
                    "%s already has a handler%s; give each additional handler a different name"
                            .formatted(
                                    handler.event().getName(),
                                    handler.name() == null ? "" : " named " + handler.name()));
        }
        options.accept(handler);
        handlers.add(handler);
        consumed.add(handler.event());
    }

    <O, N> void addUpcast(Class<O> old, Class<N> newer, Function<? super O, ? extends N> convert) {
        if (upcasts.containsKey(old) || upcast(newer).equals(old)) {
            throw new IllegalArgumentException(
                    "%s cannot be upcast to %s. Each old version needs exactly one upcast, which leads to a newer version"
                            .formatted(old.getName(), newer.getName()));
        }
        upcasts.put(old, new Events.Upcast(newer, event -> convert.apply(old.cast(event))));
        consumed.addAll(List.of(old, upcast(newer)));
    }

    EventDefinition definition(Class<?> event) {
        EventDefinition definition = named.get(event);
        if (!isEvent(event) && listeners.containsKey(event)) {
            throw new IllegalArgumentException(
                    ("Invalid @WarrenListener on %s: its parameter %s is not an event. Take a class with an annotation such"
                                    + " as @Event(\"order.placed.v1\"), or name the class with the builder's event(…)")
                            .formatted(listeners.get(event), event.getName()));
        }
        return definition == null ? EventBuilder.annotated(event) : definition;
    }

    void removeFields(Class<?> event, List<String> fields) {
        removedFields.computeIfAbsent(event, it -> new HashSet<>()).addAll(fields);
    }

    boolean isEvent(Class<?> type) {
        return named.containsKey(type) || type.isAnnotationPresent(Event.class);
    }

    boolean worksInBackground() {
        return !consumed.isEmpty() || !sagas.isEmpty() || !answers.isEmpty() || !repeats.isEmpty();
    }

    DescriptionCheck check() {
        return new DescriptionCheck(this);
    }

    Events events() {
        var definitions = Stream.concat(published.stream(), consumed.stream()).map(this::definition);
        return new Events(codec, definitions.toList(), upcasts, genericTypes);
    }

    Contract<Object> contract() {
        if (hosting != null) {
            return hosting.contract();
        }
        var writer = new EventWriter(
                codec,
                Set.copyOf(routing.destinations.keySet()),
                Set.copyOf(consumed),
                routing.frameworkHeaders,
                routing.marksMapper,
                onFirstWrite);
        return events().contract(names(published.stream()), writer, privacy());
    }

    /** Returns the consumed types that the journal does not keep. */
    Set<String> unjournalled() {
        if (hosting != null) {
            Privacy privacy = hosting.contract().privacy();
            return hosting.participant().consumes().stream()
                    .filter(type -> !privacy.isImpersonal(type))
                    .collect(Collectors.toSet());
        }
        return names(consumed.stream().filter(it -> !definition(it).journal()));
    }

    Set<Class<?>> ordered() {
        return published.stream().filter(it -> definition(it).ordered()).collect(Collectors.toSet());
    }

    Privacy privacy() {
        return erasureRules().map(ErasureRules::privacy).orElse(Privacy.NONE);
    }

    Optional<ErasureRules> erasureRules() {
        return Optional.ofNullable(erasingEvent).map(it -> new ErasureRules(this, definition(it), aboutErased));
    }

    /** Returns the class that an event has after all upcasts. */
    Class<?> upcast(Class<?> event) {
        var upcast = upcasts.get(event);
        return upcast == null ? event : upcast(upcast.to());
    }

    /** Returns the name that each old version has after all upcasts. */
    Map<String, String> newestTypes() {
        return upcasts.keySet().stream()
                .collect(Collectors.toMap(
                        it -> definition(it).name(),
                        it -> definition(upcast(it)).name()));
    }

    Participant participant() {
        if (hosting != null) {
            return hosting.participant();
        }
        var requests = requests();
        var service = new Participant(name, noun(), names(consumed.stream()), requests, catchesUp, catchesUp);
        var queues = new HashMap<>(service.queues());
        if (!handlers.isEmpty() || !sagas.isEmpty()) {
            queues.put(service.queue(), new HashSet<>());
        }
        var definitions = declaredHandlers();
        for (var handler : definitions) {
            var bound = queues.computeIfAbsent(handler.queue(service), queue -> new HashSet<>());
            if (handler.sources().isEmpty()) {
                bound.add(handler.type());
            }
        }
        var shared = queues.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        Routes routes = routing.routes(this, shared, new ReservedQueues(service, definitions));
        return new Participant(
                name, service.noun(), service.consumes(), requests, catchesUp, catchesUp, queues, routes);
    }

    private Set<String> requests() {
        return answers.stream().map(it -> it.request().name()).collect(Collectors.toSet());
    }

    List<HandlerDefinition> declaredHandlers() {
        return handlers(new Schema(null), Description::notStarted);
    }

    private static void decidedInBatches(Invocation invocation) {
        throw new IllegalStateException("Internal error: the event of a saga was passed to a handler");
    }

    private static HandlerTransaction notStarted(Invocation invocation) {
        throw new IllegalStateException("The service is not started");
    }

    /**
     * Returns the application's handlers, and those through which the sagas consume.
     *
     * @throws IllegalArgumentException if two handlers have the same name but differ in how they run
     */
    List<HandlerDefinition> handlers(Schema schema, Function<Invocation, HandlerTransaction> transactions) {
        var ofApplication = handlers.stream()
                .flatMap(handler -> consumed.stream()
                        .filter(event -> upcast(event).equals(handler.event()))
                        .map(event -> handler.build(
                                definition(event),
                                retries.getOrDefault(handler.event(), Retries.DEFAULT),
                                transactions)))
                .map(handler -> erasing(handler, schema));
        var ofSagas = sagas.consumedByHandler().entrySet().stream()
                .flatMap(saga -> consumed.stream()
                        .filter(event -> saga.getValue().contains(upcast(event)))
                        .map(event -> new HandlerDefinition(
                                saga.getKey(),
                                definition(event).name(),
                                definition(event).ordered(),
                                new HandlerDefinition.Execution(true, 0, 1, Duration.ZERO),
                                Retries.DEFAULT,
                                null,
                                Description::decidedInBatches,
                                null,
                                Limits.NONE,
                                List.of())));
        var definitions = Stream.concat(ofApplication, ofSagas).toList();
        var byName = new HashMap<String, HandlerDefinition>();
        for (var handler : definitions) {
            var first = byName.computeIfAbsent(handler.name(), name -> handler);
            if (!Objects.equals(first.givenName(), handler.givenName())) {
                throw new IllegalArgumentException(
                        ("The handler name %s is already used by the unnamed handler of that event. Choose "
                                        + "another name")
                                .formatted(handler.name()));
            }
            boolean sharesTransactions = handler.execution().batchSize() > 1;
            if (!first.execution().equals(handler.execution())
                    || !first.limits().equals(handler.limits())
                    || !first.sources().equals(handler.sources())
                    || (sharesTransactions && !Objects.equals(first.transactions(), handler.transactions()))) {
                throw new IllegalArgumentException(
                        "Handler %s has different concurrency, batching, limits or transactions, or different queues, for %s and %s; make them equal, or use two names"
                                .formatted(handler.name(), first.type(), handler.type()));
            }
        }
        return definitions;
    }

    /**
     * Makes a handler of the erasing event erase its subject first, in the same transaction. Other handlers do not get
     * the events that an erasure has overtaken.
     */
    private HandlerDefinition erasing(HandlerDefinition handler, Schema schema) {
        Privacy privacy = privacy();
        boolean erases = privacy.endsWith(handler.type()) && handler.execution().transactional();
        // A decider's commands have no header that marks them as a saga's.
        boolean isErasable = privacy.mayErase(handler.type())
                && !names(sagas.publishedByDeciders.stream()).contains(handler.type());
        if (!erases && !isErasable) {
            return handler;
        }
        Events events = events();
        var body = new HandlerDefinition.Body() {
            @Override
            public ErasedDeliveries erased() {
                return new ErasedDeliveries(privacy);
            }

            @Override
            public void call(Invocation call) throws Exception {
                skip(call);
                handler.body().call(call);
            }

            @Override
            public void skip(Invocation call) throws Exception {
                if (!erases) {
                    return;
                }
                Instant now = Instant.now();
                Instant publishedAt = Objects.requireNonNullElse(call.message().time(), Instant.EPOCH);
                var subjects = new HashMap<UUID, Instant>();
                subjects.put(events.definition(call.event().getClass()).subjectId(call.event()), publishedAt);
                privacy.scope().aliases(call.event()).forEach(it -> subjects.put(it, publishedAt));
                String tenant = ErasedTenants.of(call.message().headers());
                new Erasures(privacy)
                        .erasePublished(schema.on(Objects.requireNonNull(call.transaction())), subjects, tenant, now);
            }
        };
        return new HandlerDefinition(
                handler.givenName(),
                handler.type(),
                handler.ordered(),
                handler.execution(),
                handler.retries(),
                handler.timeout(),
                body,
                handler.transactions(),
                handler.limits(),
                handler.sources());
    }

    Set<String> names(Stream<Class<?>> events) {
        return events.map(it -> definition(it).name()).collect(Collectors.toCollection(TreeSet::new));
    }

    private String noun() {
        return published.stream()
                .filter(event -> !routing.destinations.containsKey(event))
                .map(event -> definition(event).prefix())
                .min(Comparator.naturalOrder())
                .orElse(name);
    }
}
