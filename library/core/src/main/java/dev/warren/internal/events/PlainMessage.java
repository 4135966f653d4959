package dev.warren.internal.events;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.codec.ContentTypes;
import dev.warren.internal.support.Routes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JSON message without CloudEvents attributes, as Spring AMQP, amqplib, pika and MassTransit send it. */
final class PlainMessage {

    /** Decimals must survive the way through a tree unchanged. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final BasicProperties properties;
    private final byte[] body;
    private @Nullable JsonNode tree;

    PlainMessage(BasicProperties properties, byte[] body) {
        this.properties = properties;
        this.body = body;
    }

    /** Returns the names that the publisher gave to the message's type. */
    List<String> types() {
        var types = new ArrayList<String>();
        Stream.of(Headers.text(properties, "__TypeId__"), properties.getType())
                .filter(Objects::nonNull)
                .forEach(types::add);
        if (isEnvelope()) {
            tree().path("messageType").forEach(type -> types.add(type.asText()));
        }
        return types;
    }

    boolean matches(Routes.Selector selector, String routingKey) {
        return (selector.type() == null || types().contains(selector.type()))
                && (selector.otherTypes().isEmpty()
                        || types().stream().limit(1).noneMatch(selector.otherTypes()::contains))
                && (selector.routingKey() == null || matchesTopic(selector.routingKey(), routingKey))
                && selector.headers().entrySet().stream()
                        .allMatch(it -> it.getValue().equals(Headers.text(properties, it.getKey())));
    }

    /** Matches as a topic exchange does: {@code *} is one word, and {@code #} any number of words. */
    private static boolean matchesTopic(String pattern, String routingKey) {
        String regex = Stream.of(pattern.split("\\.", -1))
                .map(word -> switch (word) {
                    case "#" -> "(?:\\.[^.]*)*";
                    case "*" -> "\\.[^.]*";
                    default -> Pattern.quote("." + word);
                })
                .collect(Collectors.joining());
        return ("." + routingKey).matches(regex);
    }

    /**
     * Includes the type, because a business key such as an order number recurs in the events of other types.
     *
     * @throws UnreadableMessageException if the id is missing
     */
    UUID id(String type, Routes.Id source) {
        return switch (source) {
            case Routes.Id.MessageId() ->
                required(
                        type,
                        messageId(),
                        Headers.of(properties).containsKey(EventMessages.UNREADABLE_ID)
                                ? "message_id property in valid UTF-8"
                                : "message_id property");
            case Routes.Id.Header(String name) ->
                required(type, Headers.of(properties).get(name), "header " + name);
            case Routes.Id.Field(String pointer) -> {
                JsonNode value = (isEnvelope() ? tree().path("message") : tree()).at(pointer);
                yield required(type, value.isTextual() || value.isNumber() ? value.asText() : null, "field " + pointer);
            }
            case Routes.Id.None() -> UUID.randomUUID();
        };
    }

    boolean hasMessageId() {
        String id = messageId();
        return id != null && !id.isBlank();
    }

    private @Nullable String messageId() {
        return properties.getMessageId() == null && isEnvelope()
                ? tree().path("messageId").textValue()
                : properties.getMessageId();
    }

    private static UUID required(String type, @Nullable Object value, String place) {
        UUID id = ForeignIds.of(type, value);
        if (id == null) {
            throw new UnreadableMessageException(("the message has no %s, so duplicates cannot be detected. Have the"
                            + " publisher set it to a text or a number, or declare the event with consumes(…) and"
                            + " idFromHeader, idFromField or atLeastOnce")
                    .formatted(place));
        }
        return id;
    }

    /** Returns the event's JSON, without an envelope. */
    byte[] data() {
        if (!isEnvelope()) {
            return body;
        }
        if (!tree().path("message").isObject()) {
            throw new UnreadableMessageException("the MassTransit envelope has no \"message\" object");
        }
        return tree().path("message").toString().getBytes(StandardCharsets.UTF_8);
    }

    private boolean isEnvelope() {
        return ContentTypes.mediaType(properties.getContentType()).equals(ContentTypes.MASS_TRANSIT);
    }

    private JsonNode tree() {
        if (tree == null) {
            try {
                tree = JSON.readTree(body);
            } catch (IOException e) {
                // Without the cause, whose message may quote the body.
                throw new UnreadableMessageException("the body is not valid JSON");
            }
        }
        return tree;
    }
}
