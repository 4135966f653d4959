package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.STABLE;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.encoding.Encodings;
import dev.warren.messaging.retry.FailedMessages;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * Changes to a dead letter, for {@link DeadLetters#edit}. An empty value leaves that part unchanged. Leave the id and
 * the type of an aliased CloudEvent empty, because they would overwrite the publisher's own.
 *
 * @param version the {@link DeadLetter#version()} that the changes are based on
 * @param body the complete new body
 * @param messageId the new value of the message id property and of the {@code cloudEvents:id} header
 * @param type the new value of the type property and of the {@code cloudEvents:type} header
 * @param contentType the new content type; if empty, and a JSON object replaces a CBOR or Protobuf body, it becomes
 *     JSON
 * @param headers the headers to set; a null value removes the header. The headers that record the original
 *     destination and a truncated body cannot be changed
 * @since 0.1.0
 */
@API(status = STABLE)
public record Edit(
        int version,
        Optional<byte[]> body,
        Optional<String> messageId,
        Optional<String> type,
        Optional<String> contentType,
        Map<String, String> headers) {

    private static final List<String> KEPT = List.of(
            MessageSize.WHOLE_BODY, FailedMessages.UNPUBLISHABLE, FailedMessages.EXCHANGE, FailedMessages.ROUTING_KEY);

    BasicProperties of(DeadLetter letter) {
        BasicProperties before = letter.properties();
        var after = new HashMap<>(Headers.of(before));
        messageId.ifPresent(id -> after.put("cloudEvents:id", id));
        type.ifPresent(name -> after.put("cloudEvents:type", name));
        // What becomes null is removed.
        headers.forEach((name, value) -> after.compute(name, (same, old) -> value));
        KEPT.forEach(
                name -> after.compute(name, (same, edited) -> Headers.of(before).get(name)));
        if (body.isPresent() && !Arrays.equals(body.get(), letter.body())) {
            after.remove(MessageSize.WHOLE_BODY);
        }
        return before.builder()
                .messageId(messageId.orElse(before.getMessageId()))
                .type(type.orElse(before.getType()))
                .contentType(
                        contentType.orElseGet(() -> becomesJson(before) ? Encodings.JSON : before.getContentType()))
                .headers(after)
                .build();
    }

    /** A body in another encoding is shown as JSON, and so it is corrected. */
    private boolean becomesJson(BasicProperties before) {
        try {
            return body.isPresent()
                    && Encodings.of(before.getContentType()).isPresent()
                    && new ObjectMapper().readTree(body.get()).isObject();
        } catch (IOException noJson) {
            return false;
        }
    }
}
