package dev.warren.internal.support;

import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a service's events go and come from, for the types that its builder declared.
 *
 * @param publications by event type; a type without an entry goes to the participant's own exchange
 * @param sources the queues with plain JSON, in the order in which they are matched
 * @param reserved the source queues whose messages go to only one handler, by name
 */
public record Routes(Map<String, Publication> publications, List<Source> sources, Map<String, Reserved> reserved) {

    public static final Routes NONE = new Routes(Map.of(), List.of());

    public Routes {
        publications = Map.copyOf(publications);
        sources = List.copyOf(sources);
        reserved = Map.copyOf(reserved);
    }

    public Routes(Map<String, Publication> publications, List<Source> sources) {
        this(publications, sources, Map.of());
    }

    /**
     * @param handler its name
     * @param returnQueue Warren's queue for the handler's retries and redrives
     * @param temporary null if the queue outlives its consumers
     */
    public record Reserved(
            String handler, String returnQueue, @Nullable Temporary temporary) {}

    /** A queue that the broker deletes with its consumer, so the consumer's connection must declare and bind it. */
    public interface Temporary {
        void declare(Channel channel) throws IOException;

        void bind(Channel channel) throws IOException;
    }

    /**
     * @param destination null for the exchange that is named after the type's prefix
     * @param plainSubject returns the subject as it is sent; null to send it as a UUID
     */
    public record Publication(
            @Nullable Destination destination, @Nullable Function<Object, String> plainSubject, boolean journalled) {}

    /** An exchange that Warren does not own, and whose consumers expect plain JSON. */
    public record Destination(String exchange, Function<Object, String> routingKey, Map<String, String> headers) {}

    /**
     * Plain JSON messages of one event type.
     *
     * @param binding null if the queue is not Warren's own, so it is neither declared nor bound
     */
    public record Source(String type, String queue, Participant.@Nullable Binding binding, Selector selector, Id id) {}

    /**
     * What a message must state to belong to a source. Null and empty parts match everything.
     *
     * @param otherTypes the type names that it must not state
     */
    public record Selector(
            @Nullable String type, @Nullable String routingKey, Map<String, String> headers, Set<String> otherTypes) {

        public static final Selector ALL = new Selector(null, null, Map.of());

        public Selector(@Nullable String type, @Nullable String routingKey, Map<String, String> headers) {
            this(type, routingKey, headers, Set.of());
        }
    }

    /** Where a plain message has the id by which duplicates are detected. */
    public sealed interface Id {
        record MessageId() implements Id {}

        record Header(String name) implements Id {}

        record Field(String pointer) implements Id {}

        record None() implements Id {}
    }

    public boolean hasSource(String type) {
        return sources.stream().anyMatch(it -> it.type().equals(type));
    }

    /** Returns the existing queues whose messages of a type go to all handlers without their own queues. */
    public Stream<String> sharedQueues(String type) {
        return sources.stream()
                .filter(it -> it.type().equals(type) && it.binding() == null && !reserved.containsKey(it.queue()))
                .map(Source::queue);
    }

    /** Returns whether the type's handlers, except those with reserved queues, get it from a source. */
    public boolean replacesExchange(String type) {
        return sources.stream().anyMatch(it -> it.type().equals(type) && !reserved.containsKey(it.queue()));
    }

    public boolean isReturnQueue(String queue) {
        return reserved.values().stream().anyMatch(it -> it.returnQueue().equals(queue));
    }

    /** Returns whether a queue is a {@link Temporary} one, or the return queue of such a queue. */
    public boolean isTemporary(String queue) {
        return reserved.entrySet().stream()
                .anyMatch(it -> it.getValue().temporary() != null
                        && (it.getKey().equals(queue)
                                || it.getValue().returnQueue().equals(queue)));
    }

    /** Returns the queues of all sources. */
    public Set<String> queues() {
        return sources.stream().map(Source::queue).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the bindings of a source queue; they are empty if the queue is not Warren's own. */
    public List<Participant.Binding> bindings(String queue) {
        return sources.stream()
                .filter(it -> it.queue().equals(queue))
                .flatMap(it -> Stream.ofNullable(it.binding()))
                .toList();
    }

    public List<Destination> destinations() {
        return publications.values().stream()
                .flatMap(it -> Stream.ofNullable(it.destination()))
                .toList();
    }
}
