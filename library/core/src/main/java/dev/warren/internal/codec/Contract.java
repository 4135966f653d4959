package dev.warren.internal.codec;

import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Names, serializes and identifies the events of a service. Application code sees only the newest version of each
 * event: {@link #read} upcasts older versions, and {@link #write} converts to them. Implementations are thread-safe.
 */
public interface Contract<E> {

    /** Returns the names of all event types that can be published, in all versions. */
    Set<String> types();

    /** Returns the name under which an event is published, for example {@code order.placed.v1}. */
    String type(E event);

    URI schema(String type);

    /** If this throws, the message becomes a dead letter with the exception's message as the reason. */
    E read(String type, byte[] json);

    /** @param message the whole message, if its properties may decide how the body is read */
    default E read(String type, byte[] json, @Nullable ForeignMessage message) {
        return read(type, json);
    }

    /** Serializes an event in the version that the type names. */
    byte[] write(String type, E event);

    /** Like {@link #write}, with the headers that tell consumers how the body was written. */
    default MessageBody body(String type, E event) {
        return new MessageBody(
                write(type, event), MessageBody.Mapper.UNMARKED, MessageSource.describing(true, Set.of()));
    }

    /** Returns the headers that a framework adds to a message for an existing exchange. */
    default FrameworkHeaders frameworkHeaders() {
        return FrameworkHeaders.NONE;
    }

    /** Returns the id of the aggregate that an event is about. */
    UUID subject(E event);

    /** Returns the id of the business process that an event belongs to, if any. */
    default Optional<UUID> correlation(E event) {
        return Optional.empty();
    }

    default Privacy privacy() {
        return Privacy.NONE;
    }

    /**
     * Maps the CloudEvents types of publishers that do not use Warren to event names. Their messages need neither a
     * UUID as id nor a sequence number.
     */
    default Map<String, String> aliases() {
        return Map.of();
    }

    /**
     * Returns a contract that publishes the versions of {@code messaging.versions}. The default only checks them,
     * because a contract of annotated classes cannot convert an event to an older version.
     *
     * @throws IllegalArgumentException if a name is not in {@link #types}, or two names are versions of the same type
     */
    default Contract<E> publishing(Collection<String> versions) {
        var unused = Versions.replacements(types(), versions);
        return this;
    }
}
