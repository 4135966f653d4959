package dev.warren.internal.support;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Describes how a service uses the broker. The names of its exchanges and queues are derived from it. Immutable.
 *
 * @param name the service's name, for example {@code order-service}
 * @param noun the prefix of the names of the events that it publishes, for example {@code order}
 * @param consumes the event types that it consumes
 * @param answers the request types that it handles, for example {@code user.lookup.v1}
 * @param readsJournal whether it may read the journal, the stream that keeps at most a week and at most 5 GB of
 *     published events, whichever limit is reached first
 * @param catchesUp whether it handles past events from the journal; see {@link #catchingUp}
 * @param queues the event types that are bound to each of its queues: {@link #queue()} and the handlers' queues
 * @param routes the exchanges and queues of event types that were declared on a builder
 */
public record Participant(
        String name,
        String noun,
        Set<String> consumes,
        Set<String> answers,
        boolean readsJournal,
        boolean catchesUp,
        Map<String, Set<String>> queues,
        Routes routes) {

    /** The delays of the {@linkplain #retryQueue(Duration) retry queues}, shortest first. */
    public static final List<Duration> RETRY_QUEUE_DELAYS =
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMinutes(1));

    public Participant {
        consumes = Set.copyOf(consumes);
        answers = Set.copyOf(answers);
        var sorted = new TreeMap<String, Set<String>>();
        queues.forEach((queue, types) -> sorted.put(queue, Set.copyOf(types)));
        queues = Collections.unmodifiableMap(sorted);
    }

    /** Creates a participant that publishes all its events to {@link #exchange()}. */
    public Participant(
            String name,
            String noun,
            Set<String> consumes,
            Set<String> answers,
            boolean readsJournal,
            boolean catchesUp,
            Map<String, Set<String>> queues) {
        this(name, noun, consumes, answers, readsJournal, catchesUp, queues, Routes.NONE);
    }

    /** Creates a participant that consumes all its events from {@link #queue()}. */
    public Participant(
            String name,
            String noun,
            Set<String> consumes,
            Set<String> answers,
            boolean readsJournal,
            boolean catchesUp) {
        this(name, noun, consumes, answers, readsJournal, catchesUp, Map.of(name + ".events", consumes));
    }

    /** Creates a participant that handles no requests and does not read the journal. */
    public Participant(String name, String noun, Set<String> consumes) {
        this(name, noun, consumes, Set.of());
    }

    /** Creates a participant that does not read the journal. */
    public Participant(String name, String noun, Set<String> consumes, Set<String> answers) {
        this(name, noun, consumes, answers, false, false);
    }

    /** Returns a copy that has permission to read the journal. */
    public Participant readingJournal() {
        return new Participant(name, noun, consumes, answers, true, catchesUp, queues, routes);
    }

    /**
     * Returns a copy that handles past events. When the service starts with an empty database, it handles the events in
     * the journal before it consumes new ones. It also handles events that are replayed to it later. Services without
     * this option do not act on replayed events.
     */
    public Participant catchingUp() {
        return new Participant(name, noun, consumes, answers, true, true, queues, routes);
    }

    /** Returns the name of the topic exchange for the service's events. No other service publishes to it. */
    public String exchange() {
        return noun + ".events";
    }

    /** Returns the exchange to which the service publishes an event type. */
    public String exchange(String type) {
        var publication = routes.publications().get(type);
        if (publication == null) {
            return exchange();
        }
        var destination = publication.destination();
        return destination == null ? exchangeOf(type) : destination.exchange();
    }

    /** Returns the topic exchanges that Warren declares for the service's events, {@link #exchange()} first. */
    public List<String> exchanges() {
        var further = routes.publications().entrySet().stream()
                .filter(it -> it.getValue().destination() == null)
                .map(it -> exchangeOf(it.getKey()))
                .sorted();
        return Stream.concat(Stream.of(exchange()), further).distinct().toList();
    }

    /** Returns whether an event type is among those that the service publishes. */
    public boolean publishes(String type) {
        return routes.publications().containsKey(type) || type.startsWith(noun + ".");
    }

    /** Returns whether the journal, if it is enabled, keeps an event type that the service publishes. */
    public boolean isJournalled(String type, Privacy privacy) {
        var publication = routes.publications().get(type);
        return publication == null ? privacy.isImpersonal(type) : publication.journalled();
    }

    /** Returns the name of the quorum queue for the service's decider, or for its handlers that share a queue. */
    public String queue() {
        return name + ".events";
    }

    /** Returns the name of a handler's dedicated quorum queue. */
    public String handlerQueue(String handler) {
        return name + ".handler." + handler + ".events";
    }

    /**
     * Returns the name of the direct exchange through which the service sends retries, dead letters and redrives to its
     * queues.
     */
    public String ownExchange() {
        return name + ".own";
    }

    /** Returns the name of the service's dead-letter queue. */
    public String deadQueue() {
        return queue() + ".dead";
    }

    /**
     * Returns the name under which metrics count the retries with this delay. They wait in the outbox, and a queue of
     * this name exists only where an earlier release has created it.
     *
     * @throws IllegalArgumentException if the delay is not one of {@link #RETRY_QUEUE_DELAYS}
     */
    public String retryQueue(Duration delay) {
        if (!RETRY_QUEUE_DELAYS.contains(delay)) {
            throw new IllegalArgumentException(
                    "There is no retry queue with a delay of %s. Use one of %s".formatted(delay, RETRY_QUEUE_DELAYS));
        }
        return queue() + ".retry." + delay.toSeconds() + "s";
    }

    /** Returns the name of the queue for requests to this service. */
    public String requestQueue() {
        return name + ".requests";
    }

    /** Returns the bindings of all the service's event queues, sorted by event type. */
    public List<Binding> bindings() {
        var types = new TreeSet<>(consumes);
        if (!routes.reserved().isEmpty()) {
            types.removeIf(type -> queues.values().stream().noneMatch(it -> it.contains(type)));
        }
        return bindingsFor(types);
    }

    /** Returns the bindings of one of the {@link #queues}, sorted by event type. */
    public List<Binding> bindings(String queue) {
        return bindingsFor(queues.getOrDefault(queue, Set.of()));
    }

    private List<Binding> bindingsFor(Set<String> types) {
        return new TreeSet<>(types)
                .stream()
                        .filter(type -> !routes.replacesExchange(type))
                        .map(type -> new Binding(exchangeOf(type), type))
                        .toList();
    }

    /** A binding of a queue to an exchange. The routing key is an event type. */
    public record Binding(String exchange, String routingKey) {}

    /**
     * Returns the name of the exchange to which events of this type are published.
     *
     * @throws IllegalArgumentException if the type does not begin with a prefix and a dot
     */
    public static String exchangeOf(String type) {
        int dot = type.indexOf('.');
        if (dot < 1) {
            throw new IllegalArgumentException(
                    "An event type must have the form <prefix>.<what-happened>.v<major>, for example "
                            + "order.placed.v1, but was "
                            + type);
        }
        return type.substring(0, dot) + ".events";
    }
}
