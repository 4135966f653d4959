package dev.warren.simulation.internal;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A broker that keeps its promises and no more: at least once, in any order, confirmed when taken, returned when no queue is bound.
 */
public final class SimulatedBroker {

    public record Parked(String service, String messageId, String reason) {}

    public record Poison(String service, String messageId) {}

    /** A message in a queue and how often it came back. */
    record Parcel(Message message, int times) {
        Parcel again() {
            return new Parcel(message, times + 1);
        }
    }

    /** A listener's queue. Every parcel that was ever in it may come once more. */
    public final class Queue {
        public final Participant owner;
        final List<Parcel> ready = new ArrayList<>();
        private final List<Parcel> old = new ArrayList<>();
        int unacknowledged;

        Queue(Participant owner) {
            this.owner = owner;
        }

        public int ready() {
            return ready.size();
        }

        public int unacknowledged() {
            return unacknowledged;
        }

        void add(Message message) {
            ready.add(new Parcel(message, 0));
            if (chance.happens(Fault.DUPLICATE)) {
                ready.add(new Parcel(message, 0));
            }
        }

        private Parcel take() {
            Parcel parcel = ready.remove(chance.below(ready.size()));
            old.add(parcel);
            if (chance.happens(Fault.OLD_DUPLICATE)) {
                ready.add(new Parcel(old.get(chance.below(old.size())).message(), 0));
            }
            return parcel;
        }
    }

    /** A channel on which a queue is consumed. What is not acknowledged when it closes comes again. */
    public final class Consumer {
        private final Queue queue;
        private final Channel channel = Proxies.of(Channel.class, this::call);
        private final TreeMap<Long, Parcel> unacknowledged = new TreeMap<>();
        private long tags;
        private boolean open = true;

        private Consumer(Queue queue) {
            this.queue = queue;
        }

        boolean isOpen() {
            return open;
        }

        boolean hasNext(int prefetch) {
            return open && !queue.ready.isEmpty() && unacknowledged.size() < prefetch;
        }

        Delivery next() {
            Parcel parcel = queue.take();
            unacknowledged.put(++tags, parcel);
            queue.unacknowledged++;
            Message message = parcel.message();
            var envelope = new Envelope(tags, parcel.times() > 0, message.exchange(), message.routingKey());
            return new Delivery(channel, envelope, properties(parcel), message.body());
        }

        public void acknowledgeAll() {
            if (!unacknowledged.isEmpty()) {
                acknowledge(unacknowledged.lastKey(), true);
            }
        }

        private void acknowledge(long tag, boolean multiple) {
            var done = unacknowledged.subMap(multiple ? 0 : tag, true, tag, true);
            queue.unacknowledged -= done.size();
            done.clear();
        }

        void close() {
            open = false;
            queue.unacknowledged -= unacknowledged.size();
            unacknowledged.values().forEach(parcel -> queue.ready.add(parcel.again()));
            unacknowledged.clear();
        }

        private @Nullable Object call(String method, Object[] arguments) throws IOException {
            switch (method) {
                case "isOpen" -> {
                    return open;
                }
                case "basicAck" -> {
                    if (!open) {
                        throw new IOException("the channel is closed");
                    }
                    acknowledge((long) arguments[0], (boolean) arguments[1]);
                }
                case "abort" -> close();
                default -> throw Proxies.unknown("channel", method);
            }
            return null;
        }
    }

    private static final byte[] GARBAGE = "{\"orderId\":".getBytes(StandardCharsets.UTF_8);

    private final Chance chance;
    private final Predicate<String> journalled;
    private final Map<String, Queue> queues = new LinkedHashMap<>();

    /** Queues by routing key; a key is bound in one exchange only. */
    private final Map<String, Set<Queue>> bound = new HashMap<>();

    private final Set<String> unbound = new LinkedHashSet<>();
    private final Map<String, Message> published = new LinkedHashMap<>();
    private final Set<Parked> parked = new LinkedHashSet<>();
    public final List<Poison> poison = new ArrayList<>();

    SimulatedBroker(Chance chance, Predicate<String> journalled) {
        this.journalled = journalled;
        this.chance = chance;
    }

    void declare(Participant participant) {
        Queue queue = queue(participant);
        participant.consumes().forEach(type -> bind(queue, type));
    }

    public List<Queue> queues() {
        return List.copyOf(queues.values());
    }

    /** Every event that was published, as it was the first time. */
    public Collection<Message> published() {
        return published.values();
    }

    public List<Parked> parked() {
        return List.copyOf(parked);
    }

    Queue queue(Participant participant) {
        return queues.computeIfAbsent(participant.queue(), it -> new Queue(participant));
    }

    Consumer consume(Participant participant) {
        return new Consumer(queue(participant));
    }

    void bindAgain(Participant participant) {
        for (String type : participant.consumes()) {
            if (unbound.remove(type)) {
                bind(queue(participant), type);
            }
        }
    }

    private void bind(Queue queue, String type) {
        bound.computeIfAbsent(type, key -> new LinkedHashSet<>()).add(queue);
    }

    /** Takes a type away from its only listener, and from the journal, so that it is returned to its publisher. */
    void loseBinding() {
        var heardOnce = bound.entrySet().stream()
                .filter(entry -> entry.getValue().size() == 1)
                .sorted(Map.Entry.comparingByKey())
                .toList();
        if (!heardOnce.isEmpty()) {
            var lost = heardOnce.get(chance.below(heardOnce.size()));
            lost.getValue().clear();
            unbound.add(lost.getKey());
        }
    }

    /** Some message that was delivered before comes once more, from a queue that had any; its listener may have forgotten it. */
    void repeat(BiConsumer<Participant, UUID> forget) {
        var used =
                queues.values().stream().filter(queue -> !queue.old.isEmpty()).toList();
        if (!used.isEmpty()) {
            Queue queue = used.get(chance.below(used.size()));
            Message message = queue.old.get(chance.below(queue.old.size())).message();
            forget.accept(queue.owner, message.id());
            queue.ready.add(new Parcel(message, 0));
        }
    }

    /** Puts a message that no consumer can handle into some queue. */
    void poison(UUID id) {
        var queue = queues().get(chance.below(queues.size()));
        String type = queue.owner.consumes().stream().sorted().findFirst().orElseThrow();
        var properties = new BasicProperties.Builder().messageId(id.toString()).type(type);
        if (chance.below(2) == 1) {
            properties
                    .contentType("application/json")
                    .headers(Map.of(
                            "cloudEvents:specversion", "1.0",
                            "cloudEvents:id", id.toString(),
                            "cloudEvents:source", "/nobody",
                            "cloudEvents:type", type,
                            "cloudEvents:sequence", "1"));
        }
        poison.add(new Poison(queue.owner.name(), id.toString()));
        queue.add(new Message(id, queue.owner.ownExchange(), queue.owner.queue(), properties.build(), GARBAGE));
    }

    /** What waits in the queues, in whatever order. */
    long waiting() {
        long waiting = 0;
        for (Queue queue : queues.values()) {
            for (Parcel parcel : queue.ready) {
                long what = queue.owner.name().hashCode() * 31L
                        + parcel.message().properties().getMessageId().hashCode();
                waiting += (what * 31 + parcel.times()) * 0x9E3779B97F4A7C15L;
            }
        }
        return waiting;
    }

    boolean isAtRest() {
        return unbound.isEmpty()
                && queues.values().stream().allMatch(queue -> queue.ready.isEmpty() && queue.unacknowledged == 0);
    }

    /** @return false if it comes back */
    public boolean publish(Message message) {
        String key = message.routingKey();
        if (message.exchange().endsWith(".own")) {
            publishOwn(message);
            return true;
        }
        var listeners = bound.getOrDefault(key, Set.of());
        boolean routed = !listeners.isEmpty() || journalled.test(key) && !unbound.contains(key);
        if (routed) {
            published.putIfAbsent(message.properties().getMessageId(), message);
            listeners.forEach(queue -> queue.add(message));
        }
        return routed;
    }

    private void publishOwn(Message message) {
        for (Queue queue : queues.values()) {
            Participant owner = queue.owner;
            if (message.routingKey().equals(owner.queue())) {
                queue.add(message);
            }
            if (message.routingKey().equals(owner.deadQueue())) {
                var headers = message.properties().getHeaders();
                String reason = String.valueOf(headers.get(FailedMessages.REASON));
                parked.add(new Parked(owner.name(), message.properties().getMessageId(), reason));
            }
        }
    }

    public boolean isBound(Queue queue, String type) {
        return bound.getOrDefault(type, Set.of()).contains(queue);
    }

    private static BasicProperties properties(Parcel parcel) {
        BasicProperties properties = parcel.message().properties();
        if (parcel.times() == 0) {
            return properties;
        }
        Map<String, Object> headers = new HashMap<>();
        if (properties.getHeaders() != null) {
            headers.putAll(properties.getHeaders());
        }
        headers.put("x-delivery-count", (long) parcel.times());
        return properties.builder().headers(headers).build();
    }
}
