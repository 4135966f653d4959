package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.support.Participant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * RabbitMQ definitions (management API, {@code /api/definitions}) for a set of participants: exchanges, queues, bindings, policies, and
 * per participant one user with the least rights it needs. Passwords are not part of them. Pure.
 */
public final class Definitions {

    /** A stream with every event that may be kept: read by the live feed and by replay. */
    public static final String JOURNAL = "events.journal";

    public static final String REGISTRY = "registry";

    /** Direct exchange for requests, by their type. */
    public static final String REQUESTS = "requests";

    /** Direct exchange for replies, by the name of the caller's queue. */
    public static final String REPLIES = "replies";

    /** No caller waits longer, whatever its own deadline is. */
    private static final long LONGEST_REQUEST_MILLIS = 60_000;

    /** How long the queue for the retries of a temporary queue outlives its instance. */
    private static final long UNUSED_MILLIS = Duration.ofHours(1).toMillis();

    private static final int MOST_REQUESTS = 10_000;

    /** A low limit would destroy healthy messages of a crashing neighbour; none at all parks at the first return on 3.10. */
    private static final int DELIVERY_LIMIT = 1_000_000_000;

    private final ObjectNode root = JsonNodeFactory.instance.objectNode();
    private final String vhost;
    private final boolean hasJournal;

    private Definitions(String vhost, boolean hasJournal) {
        this.vhost = vhost;
        this.hasJournal = hasJournal;
    }

    /**
     * Everything that the participants need, including a virtual host of their own and the journal.
     *
     * @param published every event type that may be published; those of publishers outside {@code participants} get
     *     their exchange too
     * @param personal types with personal data: kept out of the journal
     * @return JSON, indented, in a stable order
     */
    public static String of(String vhost, List<Participant> participants, Set<String> published, Set<String> personal) {
        var definitions = new Definitions(vhost, true);
        definitions.root.putArray("vhosts").addObject().put("name", vhost);
        return definitions.build(participants, published, personal).toPrettyString() + "\n";
    }

    /**
     * Everything that one service needs in an existing virtual host. The virtual host is not listed, because an import
     * would reset its description, tags and default queue type.
     *
     * @param journal whether the journal keeps the service's events; if not, only a service that reads it has the stream
     */
    public static String of(String vhost, Participant service, Contract<?> contract, boolean journal) {
        return tree(vhost, service, contract, journal).toPrettyString() + "\n";
    }

    static ObjectNode tree(String vhost, Participant service, Contract<?> contract, boolean journal) {
        var types = contract.types().stream()
                .filter(type -> journal || service.publishes(type))
                .collect(Collectors.toSet());
        var unjournalled = types.stream()
                .filter(type -> !journal || !service.isJournalled(type, contract.privacy()))
                .collect(Collectors.toSet());
        return new Definitions(vhost, journal || service.readsJournal() || service.catchesUp())
                .build(List.of(service), types, unjournalled);
    }

    private ObjectNode build(List<Participant> participants, Set<String> published, Set<String> personal) {
        List.of("users", "permissions", "exchanges", "queues", "bindings", "policies")
                .forEach(root::putArray);
        var external = participants.stream()
                .flatMap(it -> it.routes().publications().entrySet().stream())
                .filter(it -> it.getValue().destination() != null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        var internal =
                published.stream().filter(type -> !external.contains(type)).collect(Collectors.toSet());
        exchanges(participants, internal).forEach(exchange -> exchange(exchange, "topic"));
        exchange(REGISTRY, "fanout");
        exchange(REQUESTS, "direct");
        exchange(REPLIES, "direct");
        if (hasJournal) {
            queue(
                    JOURNAL,
                    "stream",
                    settings().put("max-length-bytes", 5_000_000_000L).put("max-age", "7D"));
        }
        for (String type : new TreeSet<>(internal)) {
            if (!personal.contains(type)) {
                binding(Participant.exchangeOf(type), JOURNAL, type);
            }
        }
        participants.forEach(this::add);
        return root;
    }

    private static Set<String> exchanges(List<Participant> participants, Set<String> published) {
        var exchanges = new TreeSet<String>();
        for (Participant participant : participants) {
            exchanges.add(participant.exchange());
            participant.bindings().forEach(binding -> exchanges.add(binding.exchange()));
        }
        published.forEach(type -> exchanges.add(Participant.exchangeOf(type)));
        return exchanges;
    }

    private void add(Participant participant) {
        root.withArray("users").addObject().put("name", participant.name()).put("tags", "management");
        permission(participant);
        exchange(participant.ownExchange(), "direct");
        queue(participant.queue(), "quorum", lossless());
        queue(participant.deadQueue(), "quorum", lossless());
        for (String queue : participant.queues().keySet()) {
            if (!queue.equals(participant.queue())) {
                boolean isTemporary = participant.routes().isTemporary(queue);
                queue(queue, "quorum", isTemporary ? lossless().put("expires", UNUSED_MILLIS) : lossless());
            }
            participant.bindings(queue).forEach(it -> binding(it.exchange(), queue, it.routingKey()));
            own(participant, queue);
        }
        // The service binds them, so that a missing exchange stops only the queue that depends on it.
        participant.routes().queues().stream()
                .filter(queue -> !participant.routes().bindings(queue).isEmpty())
                .forEach(queue -> queue(queue, "quorum", lossless()));
        own(participant, participant.deadQueue());
        if (participant.catchesUp()) {
            // Where it puts its bookmark.
            own(participant, JOURNAL);
        }
        if (!participant.answers().isEmpty()) {
            // No caller waits for an answer as long as an election takes, so a copy on other nodes and on disk would be
            // useless. The oldest request is dropped first, because its caller is the nearest to giving up.
            var limits = settings()
                    .put("message-ttl", LONGEST_REQUEST_MILLIS)
                    .put("max-length", MOST_REQUESTS)
                    .put("overflow", "drop-head");
            queue(participant.requestQueue(), "classic", limits);
            new TreeSet<>(participant.answers()).forEach(type -> binding(REQUESTS, participant.requestQueue(), type));
        }
    }

    private void own(Participant participant, String queue) {
        binding(participant.ownExchange(), queue, queue);
    }

    /** If another policy limits the queue's length, the queue refuses new messages instead of dropping old ones. */
    private static ObjectNode lossless() {
        return settings().put("overflow", "reject-publish").put("delivery-limit", DELIVERY_LIMIT);
    }

    private static ObjectNode settings() {
        return JsonNodeFactory.instance.objectNode();
    }

    /**
     * Configure: its exclusive queues. Write: its exchanges, the registry, requests, and the queues that it binds;
     * replies, if it answers. Read: its queues, what they bind to, and the journal. Since RabbitMQ 4.2.6, a user needs
     * a permission on a queue to learn whether it exists, and every publisher must know that of the journal.
     */
    private void permission(Participant participant) {
        String exclusive = "(registry|replies)\\.%s\\..*".formatted(escaped(participant.name()));
        boolean answers = !participant.answers().isEmpty();
        var write = new ArrayList<>(participant.exchanges());
        write.addAll(List.of(participant.ownExchange(), REGISTRY, REQUESTS, participant.queue()));
        var read = new ArrayList<>(List.of(participant.queue(), participant.deadQueue(), REGISTRY, REPLIES));
        if (hasJournal) {
            read.add(JOURNAL);
        }
        for (String queue : participant.queues().keySet()) {
            if (!queue.equals(participant.queue())) {
                write.add(queue);
                read.add(queue);
            }
        }
        // The broker may still have the retry queues of an earlier release.
        for (Duration queueDelay : Participant.RETRY_QUEUE_DELAYS) {
            read.add(participant.retryQueue(queueDelay));
        }
        participant.routes().destinations().stream()
                .map(it -> it.exchange().isEmpty() ? "amq.default" : it.exchange())
                .distinct()
                .sorted()
                .forEach(write::add);
        for (String queue : participant.routes().queues()) {
            read.add(queue);
            participant.routes().bindings(queue).stream().findFirst().ifPresent(binding -> {
                write.add(queue);
                read.add(binding.exchange());
            });
        }
        if (answers) {
            write.add(REPLIES);
            read.add(participant.requestQueue());
        }
        participant.bindings().stream()
                .map(Participant.Binding::exchange)
                .distinct()
                .sorted()
                .forEach(read::add);
        add("permissions", "user", participant.name())
                .put("configure", "^%s$".formatted(exclusive))
                .put("write", anyOf(write, exclusive))
                .put("read", anyOf(read, exclusive));
    }

    private static String anyOf(List<String> names, String pattern) {
        return "^(%s|%s)$"
                .formatted(
                        String.join(
                                "|", names.stream().map(Definitions::escaped).toList()),
                        pattern);
    }

    private static String escaped(String name) {
        return name.replaceAll("[\\\\.^$|?*+()\\[\\]{}]", "\\\\$0");
    }

    private void exchange(String name, String type) {
        add("exchanges", "name", name)
                .put("type", type)
                .put("durable", true)
                .put("auto_delete", false)
                .put("internal", false)
                .putObject("arguments");
    }

    /**
     * The settings are arguments, which apply whichever policy wins. They are also a policy for this queue alone,
     * because a queue that exists without them cannot change its arguments.
     */
    private void queue(String name, String type, ObjectNode settings) {
        ObjectNode arguments = add("queues", "name", name)
                .put("durable", true)
                .put("auto_delete", false)
                .putObject("arguments")
                .put("x-queue-type", type);
        settings.properties().forEach(it -> arguments.set("x-" + it.getKey(), it.getValue()));
        add("policies", "name", name)
                .put("pattern", "^" + escaped(name) + "$")
                .put("apply-to", "queues")
                .put("priority", 0)
                .set("definition", settings);
    }

    private void binding(String exchange, String queue, String routingKey) {
        add("bindings", "source", exchange)
                .put("destination", queue)
                .put("destination_type", "queue")
                .put("routing_key", routingKey)
                .putObject("arguments");
    }

    private ObjectNode add(String kind, String key, String name) {
        return root.withArray(kind).addObject().put(key, name).put("vhost", vhost);
    }
}
