package dev.warren;

import dev.warren.internal.amqp.BrokerNames;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Routes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Receives an event as plain JSON from an existing queue or exchange, so that its publisher needs no change. MassTransit
 * envelopes are unwrapped. See {@link WarrenBuilder#consumes(Class, Consumer)}. Not thread-safe.
 *
 * <p>Call either {@link #queue} or {@link #exchange}. If several event types share it, distinguish them with
 * {@link #type}, {@link #header} or {@link #routingKey}. A message that matches no type becomes a dead letter.
 *
 * <p>Duplicates are detected by the {@code message_id} property, unless you choose another id. A message without the id
 * becomes a dead letter.
 *
 * <p>The first matching type wins, and types that share an exchange without a selection are told apart by their binding
 * keys. The content type is ignored. Warren never unbinds a source queue, so remove unused bindings yourself.
 *
 * <p>An id must be unique among the events of one type, across all of its sources. It is case-sensitive, and a number
 * counts as its text. A blank id, a boolean, a list or a table counts as missing. A {@code message_id} must be valid
 * UTF-8, so send binary ids in a header. Spring AMQP sets one with the converter's {@code setCreateMessageIds(true)}.
 *
 * <p>Retries and redrives use Warren's own queues. The copy keeps the body and the headers except {@code x-death}. Its
 * {@code type} is the event's name and its {@code message_id} a derived UUID, and the headers
 * {@code warren-original-type} and {@code warren-original-message-id} have the original values. A body above 16 MiB
 * becomes a dead letter that holds only its beginning.
 *
 * @since 0.1.0
 */
public final class SourceBuilder {

    private final Class<?> event;
    private final Map<String, String> headers = new HashMap<>();
    private @Nullable String queue;
    private Participant.@Nullable Binding binding;
    private @Nullable String type;
    private @Nullable String routingKey;
    private Routes.Id id = new Routes.Id.MessageId();
    private boolean isForAllHandlers;

    SourceBuilder(Class<?> event) {
        this.event = event;
    }

    /** Consumes from an existing queue, which Warren neither declares nor binds. */
    public SourceBuilder queue(String name) {
        queue = BrokerNames.checkNotEmpty("A queue name", name);
        return this;
    }

    /**
     * Consumes from an existing exchange, which Warren does not declare. Warren binds the queue
     * {@code SERVICE.source.EXCHANGE.events} to it.
     */
    public SourceBuilder exchange(String name, String bindingKey) {
        binding = new Participant.Binding(
                BrokerNames.checkNotEmpty("An exchange name", name), BrokerNames.check("A binding key", bindingKey));
        return this;
    }

    /**
     * Selects the messages with this type in the {@code __TypeId__} header, in the {@code type} property or in
     * MassTransit's {@code messageType}.
     */
    public SourceBuilder type(String name) {
        type = Objects.requireNonNull(name, "name");
        return this;
    }

    /** Selects the messages that have this value in a header. */
    public SourceBuilder header(String name, String value) {
        headers.put(name, Objects.requireNonNull(value, "value"));
        return this;
    }

    /** Selects the messages whose routing key matches a pattern, with {@code *} and {@code #} as in a topic exchange. */
    public SourceBuilder routingKey(String pattern) {
        routingKey = BrokerNames.check("A routing key", pattern);
        return this;
    }

    /** Detects duplicates by the value of a header. */
    public SourceBuilder idFromHeader(String name) {
        id = new Routes.Id.Header(BrokerNames.checkNotEmpty("A header name", name));
        return this;
    }

    /**
     * Detects duplicates by a string or number in the body. It must be unique among the events of this type.
     *
     * @param field a top-level field such as {@code eventId}, or a JSON Pointer such as {@code /meta/id}
     */
    public SourceBuilder idFromField(String field) {
        id = new Routes.Id.Field(field.startsWith("/") ? field : "/" + field);
        return this;
    }

    /** Does not detect duplicates. A handler is called again for a message that is redelivered after a crash. */
    public SourceBuilder atLeastOnce() {
        id = new Routes.Id.None();
        return this;
    }

    /**
     * States that every handler of the event gets this queue's messages. An event with several queues and several
     * handlers needs this, unless each handler names its {@linkplain HandlerBuilder#queues own queues}.
     */
    public SourceBuilder forAllHandlers() {
        isForAllHandlers = true;
        return this;
    }

    @Nullable
    String undecidedQueue() {
        return isForAllHandlers ? null : queue;
    }

    Class<?> event() {
        return event;
    }

    Routes.Source build(String service, String name) {
        var selector = new Routes.Selector(type, routingKey, Map.copyOf(headers));
        if (queue != null && binding == null) {
            return new Routes.Source(name, queue, null, selector, id);
        }
        if (queue == null && binding != null) {
            String own = BrokerNames.check("A queue name", service + ".source." + binding.exchange() + ".events");
            return new Routes.Source(name, own, binding, selector, id);
        }
        throw new IllegalArgumentException(
                "The source of %s needs exactly one of queue(…) and exchange(…)".formatted(event.getName()));
    }
}
