package dev.warren.messaging.deadletters;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Predecessors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes to a dead letter, for {@link DeadLetters#edit}. An empty value leaves that part unchanged. Leave the id and
 * the type of an aliased CloudEvent empty, because they would overwrite the publisher's own.
 *
 * @param version the {@link DeadLetter#version()} that the changes are based on
 * @param body the complete new body, as JSON or in the encoding of the content type
 * @param messageId a lower-case UUID, as the new value of the message id property and of the {@code cloudEvents:id} header
 * @param type the new value of the type property and of the {@code cloudEvents:type} header
 * @param contentType the new content type; if empty, and a JSON object replaces a CBOR or Protobuf body, it becomes
 *     JSON
 * @param headers the headers to set; a null value removes the header. The headers that record the original
 *     destination and a truncated body cannot be changed
 * @since 0.1.0
 */
public record Edit(
        int version,
        Optional<byte[]> body,
        Optional<String> messageId,
        Optional<String> type,
        Optional<String> contentType,
        Map<String, String> headers) {

    private static final List<String> KEPT = List.of(
            MessageSize.WHOLE_BODY, FailedMessages.UNPUBLISHABLE, FailedMessages.EXCHANGE, FailedMessages.ROUTING_KEY);

    /** AMQP's limit for a property and for the name of a header. */
    private static final int LONGEST_NAME = 255;

    private static final ObjectReader JSON = new ObjectMapper().reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** Returns the edited properties. Checks only what changes, so that a message can be repaired in several edits. */
    public BasicProperties of(DeadLetter letter) {
        messageId.ifPresent(it -> require(Predecessors.isId(it), "messageId must be a lower-case UUID but was " + it));
        type.ifPresent(it -> requireName("type", it));
        contentType.ifPresent(it -> requireName("contentType", it));
        headers.keySet().forEach(it -> requireName("a header's name", it));
        BasicProperties before = letter.properties();
        var after = new HashMap<>(Headers.of(before));
        messageId.ifPresent(id -> after.put("cloudEvents:id", id));
        type.ifPresent(name -> after.put("cloudEvents:type", name));
        // What becomes null is removed.
        headers.forEach((name, value) -> after.compute(name, (same, old) -> value));
        KEPT.forEach(
                name -> after.compute(name, (same, edited) -> Headers.of(before).get(name)));
        Optional<byte[]> newBody = body.filter(it -> !Arrays.equals(it, letter.body()));
        newBody.ifPresent(it -> after.remove(MessageSize.WHOLE_BODY));
        // A body in another encoding is shown as JSON, and so it is corrected.
        boolean becomesJson = Encodings.of(before.getContentType()).isPresent()
                && body.flatMap(Edit::json).filter(JsonNode::isObject).isPresent();
        BasicProperties edited = before.builder()
                .messageId(messageId.orElse(before.getMessageId()))
                .type(type.orElse(before.getType()))
                .contentType(contentType.orElse(becomesJson ? Encodings.JSON : before.getContentType()))
                .headers(after)
                .build();
        newBody.ifPresent(it -> require(
                it.length > 0 && json(Encodings.asJson(edited, it).orElse(it)).isPresent(),
                "the body is empty or is not valid JSON"));
        return edited;
    }

    private static Optional<JsonNode> json(byte[] body) {
        try {
            return Optional.of(JSON.readTree(body)).filter(it -> !it.isMissingNode());
        } catch (IOException noJson) {
            return Optional.empty();
        }
    }

    private static void requireName(String what, String text) {
        int bytes = text.isBlank() ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
        require(
                bytes > 0 && bytes <= LONGEST_NAME,
                "%s must have 1 to %s bytes but had %s".formatted(what, LONGEST_NAME, bytes));
    }

    private static void require(boolean isValid, String problem) {
        if (!isValid) {
            throw new RefusedException(RefusedException.Reason.INVALID_EDIT, "The edit was not saved: " + problem);
        }
    }
}
