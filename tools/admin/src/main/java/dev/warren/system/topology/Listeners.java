package dev.warren.system.topology;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.events.ShopEvents;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementApi.BindingView;
import dev.warren.local.management.ManagementApi.QueueView;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Other teams' access to events. A listener's user, exchange and queue are named {@code NAME.listener}, which is not a
 * valid name of a service. Only the broker stores the listeners. Every method blocks, and may be repeated after a
 * failure.
 */
public record Listeners(ManagementApi admin, ConnectionFactory broker) {

    private static final String SUFFIX = ".listener";
    private static final List<String> QUEUES = List.of("", ".retry", ".dead");
    private static final int MOST_MESSAGES = 100_000;
    private static final int MOST_BYTES = 100_000_000;
    private static final int MOST_CONNECTIONS = 20;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);
    private static final Duration CONFIRMED = Duration.ofSeconds(30);

    /** @throws LocalException {@code BAD_OPTION} if a listener cannot have that name */
    public static String queueOf(String name) {
        if (!name.matches("[a-z][a-z0-9-]{0,39}")) {
            throw new LocalException(
                    "BAD_OPTION",
                    "a listener name must start with a letter and consist of at most 40 lowercase"
                            + " letters, digits and hyphens, but was " + name);
        }
        return name + SUFFIX;
    }

    /**
     * Creates what is missing, and binds the queue to exactly these types.
     *
     * @return the password; empty if the listener keeps the one it has
     */
    public Optional<String> add(String name, Set<String> types, boolean newPassword) {
        String queue = queueOf(name);
        requireReceivable(types);
        admin.put(path("exchanges", queue), Map.of("type", "direct", "durable", true));
        // A full queue that refused messages would hold them in the publisher's outbox, and in the end stop orders.
        declare(
                queue,
                "",
                Map.of(
                        "overflow",
                        "drop-head",
                        "dead-letter-exchange",
                        queue,
                        "dead-letter-routing-key",
                        queue + ".dead"));
        declare(queue, ".dead", Map.of("overflow", "drop-head"));
        declare(
                queue,
                ".retry",
                Map.of(
                        "overflow",
                        "reject-publish",
                        "message-ttl",
                        RETRY_AFTER.toMillis(),
                        "dead-letter-strategy",
                        "at-least-once",
                        "dead-letter-exchange",
                        queue,
                        "dead-letter-routing-key",
                        queue));
        types.forEach(type -> admin.post(binding(Participant.exchangeOf(type), queue), Map.of("routing_key", type)));
        bindings(queue)
                .filter(it -> !types.contains(it.routingKey()))
                .forEach(
                        it -> admin.delete(binding(it.source(), queue) + "/" + ManagementApi.encoded(it.routingKey())));

        Optional<String> password =
                newPassword || !names("users").contains(queue) ? Optional.of(Secrets.newPassword()) : Optional.empty();
        password.ifPresent(it -> admin.putUser(queue, it, ""));
        admin.put("user-limits/" + queue + "/max-connections", Map.of("value", MOST_CONNECTIONS));
        admin.grant(
                queue, broker.getVirtualHost(), "^$", exactly(queue), exactly(queue) + "|" + exactly(queue + ".dead"));
        return password;
    }

    static void requireReceivable(Set<String> types) {
        if (types.isEmpty()) {
            throw new LocalException("BAD_OPTION", "--events must name an event type, such as order.confirmed.v1");
        }
        for (String type : types) {
            requireOffered(type);
            successorOf(type).filter(it -> !types.contains(it)).ifPresent(successor -> {
                throw new LocalException(
                        "RETIRED_EVENT",
                        "the shop no longer publishes %s, but %s in its place. Add that type to --events."
                                .formatted(type, successor));
            });
        }
    }

    /** Returns the type that the shop publishes instead of this one. */
    private static Optional<String> successorOf(String type) {
        String unversioned = type.replaceFirst("\\d+$", "");
        return Optional.ofNullable(FreeOrderBindings.ORDINARY_TYPES.get(type))
                .or(() -> ShopEvents.names().stream()
                        .filter(it -> it.replaceFirst("\\d+$", "").equals(unversioned))
                        .max(Comparator.comparing(it -> Integer.parseInt(it.substring(unversioned.length()))))
                        .filter(latest -> !latest.equals(type)));
    }

    private static void requireOffered(String type) {
        if (SystemTopology.personal().contains(type)) {
            throw new LocalException(
                    "PERSONAL_DATA",
                    type
                            + " contains names and email addresses, which could not be removed from a"
                            + " listener's queue when a user is erased. Remove it from --events.");
        }
        var offered = new TreeSet<>(ShopEvents.names());
        offered.removeAll(SystemTopology.personal());
        if (!offered.contains(type)) {
            offered.removeIf(it -> successorOf(it).isPresent());
            throw new LocalException(
                    "UNKNOWN_EVENT",
                    "unknown event type %s. Available types: %s".formatted(type, String.join(", ", offered)));
        }
    }

    private void declare(String exchange, String suffix, Map<String, Object> rules) {
        String queue = exchange + suffix;
        var definition = new HashMap<>(rules);
        // RabbitMQ 4 would otherwise give up on a healthy message after 20 restarts of its consumer.
        definition.putAll(
                Map.of("max-length", MOST_MESSAGES, "max-length-bytes", MOST_BYTES, "delivery-limit", 1_000_000_000));
        admin.put(
                path("policies", queue),
                Map.of("pattern", exactly(queue), "apply-to", "queues", "definition", definition));
        admin.put(path("queues", queue), Map.of("durable", true, "arguments", Map.of("x-queue-type", "quorum")));
        admin.post(binding(exchange, queue), Map.of("routing_key", queue));
    }

    /** Closes its connections, and deletes its messages too. */
    public void remove(String name) {
        String queue = existing(name);
        admin.deleteUser(queue);
        for (String suffix : QUEUES) {
            admin.deleteIfThere(path("queues", queue + suffix));
            admin.deleteIfThere(path("policies", queue + suffix));
        }
        // Last, because a listener is known by it.
        admin.deleteIfThere(path("exchanges", queue));
    }

    /** Moves the dead letters that are there now back to the queue, with all attempts ahead of them; returns how many. */
    public long redrive(String name) throws IOException, TimeoutException, InterruptedException {
        String queue = existing(name);
        try (var connection = broker.newConnection("listener redrive");
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            long waiting = channel.messageCount(queue + ".dead");
            for (long moved = 0; moved < waiting; moved++) {
                var letter = channel.basicGet(queue + ".dead", false);
                if (letter == null) {
                    return moved;
                }
                var headers = new HashMap<>(
                        Objects.requireNonNullElse(letter.getProps().getHeaders(), Map.of()));
                // With its old x-death the broker would take the next retry for a cycle.
                headers.keySet().removeIf(header -> header.startsWith("x-") || header.equals("attempts"));
                channel.basicPublish(
                        queue,
                        queue,
                        letter.getProps().builder().headers(headers).build(),
                        letter.getBody());
                channel.waitForConfirmsOrDie(CONFIRMED.toMillis());
                channel.basicAck(letter.getEnvelope().getDeliveryTag(), false);
            }
            return waiting;
        }
    }

    /** Returns a line for each listener. The broker's counts are a few seconds old. */
    public List<String> list() {
        var messages = admin.queues(broker.getVirtualHost()).stream()
                .collect(Collectors.toMap(QueueView::name, QueueView::messages));
        return all().stream()
                .map(queue -> "%s: %s waiting, %s to be retried, %s dead; bound to %s"
                        .formatted(
                                queue.replace(SUFFIX, ""),
                                messages.getOrDefault(queue, 0L),
                                messages.getOrDefault(queue + ".retry", 0L),
                                messages.getOrDefault(queue + ".dead", 0L),
                                bindings(queue)
                                        .map(BindingView::routingKey)
                                        .sorted()
                                        .collect(Collectors.joining(", "))))
                .toList();
    }

    /** Returns the number of dead letters of each listener that has some, by its name. */
    public static SortedMap<String, Long> deadLetters(ManagementApi admin, String vhost) {
        var counts = new TreeMap<String, Long>();
        admin.queues(vhost).stream()
                .filter(it -> it.name().endsWith(SUFFIX + ".dead") && it.messages() > 0)
                .forEach(it -> counts.put(it.name().replace(SUFFIX + ".dead", ""), it.messages()));
        return counts;
    }

    private String existing(String name) {
        if (!all().contains(queueOf(name))) {
            throw new LocalException(
                    "NOT_FOUND", "there is no listener " + name + ". To see the names, run ./warren listener list");
        }
        return queueOf(name);
    }

    private List<String> all() {
        return names("exchanges/" + ManagementApi.encoded(broker.getVirtualHost())).stream()
                .filter(it -> it.endsWith(SUFFIX))
                .toList();
    }

    private List<String> names(String path) {
        return admin.get(path).valueStream().map(it -> it.path("name").asText()).toList();
    }

    private Stream<BindingView> bindings(String queue) {
        return admin.bindings(broker.getVirtualHost()).stream()
                .filter(it -> it.destination().equals(queue) && it.source().endsWith(".events"));
    }

    private String binding(String exchange, String queue) {
        return path("bindings", "e/" + exchange + "/q/" + queue);
    }

    private String path(String kind, String name) {
        return kind + "/" + ManagementApi.encoded(broker.getVirtualHost()) + "/" + name;
    }

    private static String exactly(String name) {
        return "^" + name.replace(".", "\\.") + "$";
    }
}
