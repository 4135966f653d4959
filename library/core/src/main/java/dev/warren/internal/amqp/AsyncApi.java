package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Adds messages, channels and operations with their AMQP bindings to an AsyncAPI 3 document. Each channel carries the one
 * message that has its name. Entries appear in the order in which they are added.
 *
 * <p>This class is internal and not thread-safe. Applications call {@code WarrenBuilder.asyncApi()}.
 */
public final class AsyncApi {

    private static final String BINDING_VERSION = "0.3.0";

    /**
     * The documentation of a message.
     *
     * @param trait the name of an entry of {@code components/messageTraits}
     */
    public record Documentation(String title, String summary, String trait, JsonNode example) {}

    /**
     * A durable exchange.
     *
     * @param vhost the virtual host, or {@code null} to omit {@code vhost} and {@code autoDelete} from the binding
     */
    public record Exchange(
            String name, String type, @Nullable String vhost) {}

    private final ObjectNode document;

    /** Creates a writer that modifies the given document. */
    public AsyncApi(ObjectNode document) {
        this.document = document;
    }

    /** Adds a JSON message whose payload has the given schema. */
    public void message(String name, JsonNode schema, @Nullable Documentation documentation) {
        ObjectNode message =
                document.withObject("/components/messages").putObject(name).put("name", name);
        if (documentation != null) {
            message.put("title", documentation.title()).put("summary", documentation.summary());
        }
        message.put("contentType", "application/json");
        if (documentation != null) {
            message.putArray("traits").add(reference("#/components/messageTraits/" + documentation.trait()));
        }
        message.set("payload", schema);
        if (documentation != null) {
            bind(message, document.objectNode().put("messageType", name));
            message.putArray("examples").addObject().set("payload", documentation.example());
        }
    }

    /** Adds a channel; the routing key is {@code null} if it is known only at run time. */
    public void channel(String name, @Nullable String routingKey, Exchange exchange) {
        ObjectNode channel = document.withObject("/channels").putObject(name).put("address", routingKey);
        channel.putObject("messages").set(name, reference("#/components/messages/" + name));
        ObjectNode amqp = document.objectNode().put("is", "routingKey");
        ObjectNode declared = amqp.putObject("exchange")
                .put("name", exchange.name())
                .put("type", exchange.type())
                .put("durable", true);
        if (exchange.vhost() != null) {
            declared.put("autoDelete", false).put("vhost", exchange.vhost());
        }
        bind(channel, amqp);
    }

    /** Adds a channel for replies, whose routing key is taken from the request. */
    public void replyChannel(String name, Exchange exchange) {
        channel(name, null, exchange);
        document.withObject("/channels")
                .withObjectProperty(name)
                .put("description", "The routing key is the reply-to property of the request.");
    }

    /** Adds an operation that publishes to a channel. */
    public void send(String id, String channel) {
        operation(id, "send", channel);
    }

    /** Adds an operation that publishes to a channel, with a summary and bindings. Persistent messages are also mandatory. */
    public void send(String id, String channel, String summary, boolean persistent) {
        bind(
                operation(id, "send", channel).put("summary", summary),
                document.objectNode()
                        .put("deliveryMode", persistent ? 2 : 1)
                        .put("mandatory", persistent)
                        .put("timestamp", true));
    }

    /** Adds an operation that consumes from a channel. */
    public void receive(String id, String channel) {
        operation(id, "receive", channel);
    }

    /** Adds an operation that consumes from a channel, with a summary and bindings. */
    public void receive(String id, String channel, String summary) {
        bind(
                operation(id, "receive", channel).put("summary", summary),
                document.objectNode().put("ack", true));
    }

    /** Adds an operation that consumes requests from one channel and replies on another. */
    public void reply(String id, String requestChannel, String replyChannel, String summary) {
        ObjectNode operation = operation(id, "receive").put("summary", summary);
        operation.set("channel", channelReference(requestChannel));
        operation.putObject("reply").set("channel", channelReference(replyChannel));
    }

    /** Returns a reference object for the given URI. */
    public ObjectNode reference(String uri) {
        return document.objectNode().put("$ref", uri);
    }

    private ObjectNode channelReference(String channel) {
        return reference("#/channels/" + channel);
    }

    private ObjectNode operation(String id, String action, String channel) {
        return operation(id, action).set("channel", channelReference(channel));
    }

    private ObjectNode operation(String id, String action) {
        return document.withObject("/operations").putObject(id).put("action", action);
    }

    private static void bind(ObjectNode owner, ObjectNode amqp) {
        owner.putObject("bindings").set("amqp", amqp.put("bindingVersion", BINDING_VERSION));
    }
}
