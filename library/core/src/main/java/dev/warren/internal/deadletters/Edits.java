package dev.warren.internal.deadletters;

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
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Checks an {@link Edit} and applies it to the properties of a dead letter. */
final class Edits {

    private static final List<String> KEPT = List.of(
            MessageSize.WHOLE_BODY, FailedMessages.UNPUBLISHABLE, FailedMessages.EXCHANGE, FailedMessages.ROUTING_KEY);

    /** AMQP's limit for a property and for the name of a header. */
    private static final int LONGEST_NAME = 255;

    private static final ObjectReader JSON = new ObjectMapper().reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private Edits() {}

    /** Returns the edited properties. Checks only what changes, so that a message can be repaired in several edits. */
    static BasicProperties apply(Edit edit, DeadLetter letter) {
        edit.messageId()
                .ifPresent(it -> require(Predecessors.isId(it), "messageId must be a lower-case UUID but was " + it));
        edit.type().ifPresent(it -> requireName("type", it));
        edit.contentType().ifPresent(it -> requireName("contentType", it));
        edit.headers().keySet().forEach(it -> requireName("a header's name", it));
        BasicProperties before = letter.properties();
        var after = new HashMap<>(Headers.of(before));
        edit.messageId().ifPresent(id -> after.put("cloudEvents:id", id));
        edit.type().ifPresent(name -> after.put("cloudEvents:type", name));
        // What becomes null is removed.
        edit.headers().forEach((name, value) -> after.compute(name, (same, old) -> value));
        KEPT.forEach(
                name -> after.compute(name, (same, edited) -> Headers.of(before).get(name)));
        Optional<byte[]> newBody = edit.body().filter(it -> !Arrays.equals(it, letter.body()));
        newBody.ifPresent(it -> after.remove(MessageSize.WHOLE_BODY));
        // A body in another encoding is shown as JSON, and so it is corrected.
        boolean becomesJson = Encodings.of(before.getContentType()).isPresent()
                && edit.body().flatMap(Edits::json).filter(JsonNode::isObject).isPresent();
        BasicProperties edited = before.builder()
                .messageId(edit.messageId().orElse(before.getMessageId()))
                .type(edit.type().orElse(before.getType()))
                .contentType(edit.contentType().orElse(becomesJson ? Encodings.JSON : before.getContentType()))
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
