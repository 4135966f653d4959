package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.ContentTypes;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.codec.MessageSource;
import dev.warren.internal.support.Routes;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the event type and the id of {@linkplain PlainMessage plain messages}. Both are written into the message's
 * properties at its first delivery, so that retries, dead letters and redrives treat it like any other event. The body
 * and the publisher's headers stay unchanged. Thread-safe.
 *
 * @param aliases event types by the other names under which they may arrive on any queue
 */
public record PlainMessages(Routes routes, Map<String, String> aliases) {

    /** Marks a message whose {@code message_id} and {@code type} were set here. */
    private static final String IDENTIFIED = "warren-plain-json";

    private static final String QUEUE = "warren-source-queue";
    private static final String ROUTING_KEY = "warren-routing-key";
    private static final String ORIGINAL_ID = "warren-original-message-id";
    private static final String ORIGINAL_TYPE = "warren-original-type";
    private static final Pattern EVENT_NAME = Pattern.compile("[a-z][a-z0-9-]*\\.[a-z0-9.-]+\\.v[0-9]+");

    /** @param scope within which the id is unique */
    private record Match(String type, String scope, Routes.Id id) {}

    public static boolean isIdentified(BasicProperties properties) {
        return Headers.of(properties).containsKey(IDENTIFIED);
    }

    /** Records the source queue in a delivery, because it may return through the service's queue before it is read. */
    public static Delivery from(String queue, Delivery delivery) {
        return delivery.with(Headers.with(delivery.properties(), QUEUE, queue));
    }

    public static @Nullable String sourceQueue(BasicProperties properties) {
        return Headers.text(properties, QUEUE);
    }

    /** Returns the names that can be the alias of a message. */
    public static List<String> names(Delivery delivery) {
        String key = Objects.requireNonNullElse(
                Headers.text(delivery.properties(), ROUTING_KEY),
                delivery.envelope().getRoutingKey());
        try {
            return Stream.concat(
                            new PlainMessage(delivery.properties(), delivery.body()).types().stream(), Stream.of(key))
                    .toList();
        } catch (UnreadableMessageException reportedWhenRead) {
            return List.of(key);
        }
    }

    /** Undoes {@link #identified}. Returns null unless the message is from a source and has no envelope. */
    public static @Nullable ForeignMessage asSent(BasicProperties properties, byte[] body) {
        String queue = Headers.text(properties, QUEUE);
        if (queue == null || ContentTypes.mediaType(properties.getContentType()).equals(ContentTypes.MASS_TRANSIT)) {
            return null;
        }
        var sent = properties
                .builder()
                .type(Headers.text(properties, ORIGINAL_TYPE))
                .messageId(Headers.text(properties, ORIGINAL_ID))
                .build();
        String routingKey = Objects.requireNonNullElse(Headers.text(properties, ROUTING_KEY), "");
        return new ForeignMessage(queue, routingKey, sent, body, isFromWarren(sent));
    }

    /** Warren's plain messages have no marker, but always these properties. Spring AMQP always sets a priority. */
    private static boolean isFromWarren(BasicProperties sent) {
        return sent.getAppId() != null
                && sent.getTimestamp() != null
                && sent.getPriority() == null
                && "UTF-8".equals(sent.getContentEncoding())
                && EventMessages.ID.matcher(String.valueOf(sent.getMessageId())).matches()
                && EVENT_NAME.matcher(String.valueOf(sent.getType())).matches();
    }

    /** Returns the delivery with its type and id if they can be found. Otherwise {@link #requireIdentified} says why. */
    Delivery identified(Delivery delivery) {
        var properties = delivery.properties();
        if ((routes.sources().isEmpty() && aliases.isEmpty())
                || isIdentified(properties)
                || (ReceivedEvents.isCloudEvent(properties) && Headers.text(properties, QUEUE) == null)) {
            return delivery;
        }
        if (Headers.text(properties, ROUTING_KEY) == null) {
            properties =
                    Headers.with(properties, ROUTING_KEY, delivery.envelope().getRoutingKey());
        }
        try {
            return delivery.with(identify(properties, delivery.body()).orElse(properties));
        } catch (UnreadableMessageException reportedWhenRead) {
            return delivery.with(properties);
        }
    }

    /** @throws UnreadableMessageException if this is a plain message for the service, but its type or id is unknown */
    void requireIdentified(BasicProperties properties, byte[] body) {
        if (!ReceivedEvents.isCloudEvent(properties) || Headers.text(properties, QUEUE) != null) {
            identify(properties, body);
        }
    }

    private Optional<BasicProperties> identify(BasicProperties properties, byte[] body) {
        var message = new PlainMessage(properties, body);
        return match(properties, message).map(match -> {
            var headers = new HashMap<>(Headers.of(properties));
            headers.put(IDENTIFIED, true);
            if (!isFromWarren(properties) && !MessageSource.isEventOfWarren(properties)) {
                MessageSource.describing(false, Set.of()).forEach(headers::putIfAbsent);
            }
            Optional.ofNullable(properties.getMessageId()).ifPresent(it -> headers.put(ORIGINAL_ID, it));
            Optional.ofNullable(properties.getType()).ifPresent(it -> headers.put(ORIGINAL_TYPE, it));
            return properties
                    .builder()
                    .headers(headers)
                    .type(match.type())
                    .messageId(message.id(match.scope(), match.id()).toString())
                    .build();
        });
    }

    private Optional<Match> match(BasicProperties properties, PlainMessage message) {
        String queue = Headers.text(properties, QUEUE);
        String routingKey = Objects.requireNonNullElse(Headers.text(properties, ROUTING_KEY), "");
        if (queue == null) {
            return aliases.isEmpty()
                    ? Optional.empty()
                    : Stream.concat(message.types().stream(), Stream.of(routingKey))
                            .flatMap(name -> Stream.ofNullable(aliases.get(name)))
                            .findFirst()
                            .map(type -> new Match(type, type, new Routes.Id.MessageId()));
        }
        var source = routes.sources().stream()
                .filter(it -> it.queue().equals(queue) && message.matches(it.selector(), routingKey))
                .findFirst();
        if (source.isEmpty() && !ReceivedEvents.isCloudEvent(properties)) {
            throw new UnreadableMessageException(
                    "no event is declared for a message from queue %s with routing key \"%s\" and types %s. Declare one with consumes(…), or add the type to the aliases of an event"
                            .formatted(queue, routingKey, message.types()));
        }
        return source.map(it -> routes.reserved().containsKey(queue)
                ? inReservedQueue(it, message)
                : new Match(it.type(), it.type(), it.id()));
    }

    /** As under Spring AMQP, a message needs no id, and one that is routed to two queues is handled twice. */
    private static Match inReservedQueue(Routes.Source source, PlainMessage message) {
        String scope =
                source.type() + ":" + UUID.nameUUIDFromBytes(source.queue().getBytes(StandardCharsets.UTF_8));
        boolean lacksId = source.id() instanceof Routes.Id.MessageId && !message.hasMessageId();
        return new Match(source.type(), scope, lacksId ? new Routes.Id.None() : source.id());
    }
}
