package dev.warren.messaging;

import dev.warren.internal.support.Versions;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Defines how events are named, serialized and identified. {@link dev.warren.WarrenBuilder} derives it from
 * {@link dev.warren.Event} records. Application code sees only the newest version of each event: {@code read} upcasts
 * older versions, and {@code write} converts to them. The functions must be thread-safe.
 *
 * @param types the names of all event types that can be published, in all versions
 * @param type returns the name under which an event is published, for example {@code order.placed.v1}
 * @param schema returns the URI of a type's schema
 * @param read deserializes a body of the given type; if it throws, the message becomes a dead letter with the
 *     exception's message as the reason
 * @param write serializes an event in the version that the given type names
 * @param subject returns the id of the aggregate that an event is about
 * @param correlation returns the id of the business process that an event belongs to, if any
 * @param privacy defines which events contain personal data, and which event erases it
 * @param aliases maps CloudEvents types of publishers that do not use Warren to event names; their messages need
 *     neither a UUID as id nor a sequence number
 * @since 0.1.0
 */
public record Contract<E>(
        Set<String> types,
        Function<E, String> type,
        Function<String, URI> schema,
        BiFunction<String, byte[], E> read,
        BiFunction<String, E, byte[]> write,
        Function<E, UUID> subject,
        Function<E, Optional<UUID>> correlation,
        Privacy privacy,
        Map<String, String> aliases) {

    public Contract {
        types = Set.copyOf(types);
        aliases = Map.copyOf(aliases);
    }

    /** Creates a contract without aliases. */
    public Contract(
            Set<String> types,
            Function<E, String> type,
            Function<String, URI> schema,
            BiFunction<String, byte[], E> read,
            BiFunction<String, E, byte[]> write,
            Function<E, UUID> subject,
            Function<E, Optional<UUID>> correlation,
            Privacy privacy) {
        this(types, type, schema, read, write, subject, correlation, privacy, Map.of());
    }

    /** Creates a contract for events that are published only in their newest version and contain no personal data. */
    public Contract(
            Function<E, String> type,
            Function<String, URI> schema,
            BiFunction<String, byte[], E> read,
            Function<E, byte[]> write,
            Function<E, UUID> subject,
            Function<E, Optional<UUID>> correlation) {
        this(Set.of(), type, schema, read, (name, event) -> write.apply(event), subject, correlation, Privacy.NONE);
    }

    /**
     * Returns a copy that publishes some event types in an older version, for example until all consumers are upgraded.
     *
     * @param versions the names to publish, such as {@code order.placed.v1}, at most one for each event type; types
     *     that this service does not publish have no effect
     * @throws IllegalArgumentException if a name is not in {@link #types}, or two names are versions of the same type
     */
    public Contract<E> publishing(Collection<String> versions) {
        var instead = Versions.saidInstead(types, versions);
        return instead.isEmpty()
                ? this
                : new Contract<>(
                        types,
                        type.andThen(newest -> instead.getOrDefault(newest, newest)),
                        schema,
                        read,
                        write,
                        subject,
                        correlation,
                        privacy,
                        aliases);
    }
}
