package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.EventIds;
import dev.warren.internal.jdbc.Guests;
import dev.warren.internal.jdbc.OriginalNames;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The owner of an inbox entry, a retry or a dead letter: the service itself, or one of its named handlers. Deciders and
 * unnamed handlers act as the service.
 *
 * @param name of the handler, or null for the service
 */
public record Recipient(Participant service, @Nullable String name) {

    /** Holds the {@link #label} on a copy of a message that the service sends to itself. */
    public static final String HEADER = "warren-handler";

    /** {@link #inboxId} of a named handler, for a row of {@code dead_letters}. */
    public static final String INBOX_ID_SQL =
            "encode(substring(sha256(convert_to(handler || ' ' || dead_letters.message_id, 'UTF8')), 1, 16), 'hex')::uuid";

    /** Reads a {@link #label}. Any text that does not name a handler stands for the service. */
    public static Recipient of(Participant service, @Nullable String label) {
        String prefix = labelPrefix(service);
        return new Recipient(
                service, label != null && label.startsWith(prefix) ? label.substring(prefix.length()) : null);
    }

    public static Recipient of(Participant service, BasicProperties properties) {
        return of(service, Headers.text(properties, HEADER));
    }

    /** How the label of every named handler begins. */
    public static String labelPrefix(Participant service) {
        return OriginalNames.of(service) + "/";
    }

    /** Such as {@code shop} or {@code shop/mail}. It stays the same when the service is renamed. */
    public String label() {
        return name == null ? OriginalNames.of(service) : labelPrefix(service) + name;
    }

    /** The id under which this recipient records a message in the inbox. */
    public UUID inboxId(UUID message) {
        if (usesMessageIds()) {
            return message;
        }
        byte[] text = (label() + " " + message).getBytes(StandardCharsets.UTF_8);
        var hash = ByteBuffer.wrap(EventIds.sha256().digest(text));
        return new UUID(hash.getLong(), hash.getLong());
    }

    /** Only one recipient in a set of tables can use the ids as they are. */
    private boolean usesMessageIds() {
        return name == null && !Guests.include(service);
    }

    /** Returns whether a {@link #label} is that of another service, as it can be in shared tables. */
    public static boolean isOfAnotherService(Participant service, BasicProperties properties) {
        String label = Headers.text(properties, HEADER);
        return label != null && !(label + "/").startsWith(labelPrefix(service));
    }

    /** Distinguishes the dead letters of one message id: by body, and by handler. */
    public byte[] bodyHash(byte[] body) {
        var digest = EventIds.sha256();
        if (!usesMessageIds()) {
            digest.update((label() + " ").getBytes(StandardCharsets.UTF_8));
        }
        return digest.digest(body);
    }

    /** The queue from which it consumes this type; the service's queue if this release has no other for it. */
    public String queue(@Nullable String type) {
        String own = service.handlerQueue(name == null ? String.valueOf(type) : name);
        return service.routes().reserved().values().stream()
                .filter(it -> it.handler().equals(name))
                .map(Routes.Reserved::returnQueue)
                .findAny()
                .orElse(service.queues().containsKey(own) ? own : service.queue());
    }

    /** Returns the properties with this recipient in their {@link #HEADER}. */
    public BasicProperties address(BasicProperties properties) {
        return Headers.with(properties, HEADER, label());
    }
}
