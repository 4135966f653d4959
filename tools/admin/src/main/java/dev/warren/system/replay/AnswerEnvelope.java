package dev.warren.system.replay;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.events.InvalidEventException;
import dev.warren.events.ShopEvents;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.system.topology.ApprovalAnswers;
import io.cloudevents.CloudEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives an approver's answer the envelope that the shop's own events have. order-service also accepts an answer in
 * structured mode, or without a subject, a correlation id and a time, by which the tools select events.
 */
public final class AnswerEnvelope {

    private static final String PREFIX = "cloudEvents:";

    private AnswerEnvelope() {}

    /**
     * Returns empty if the message is not a valid answer.
     *
     * @param estimatedTime for an answer that has no time
     */
    public static Optional<StoredMessage> complete(StoredMessage message, Instant estimatedTime) {
        if (!message.type().isEmpty() && !ApprovalAnswers.TYPES.contains(message.type())) {
            return Optional.empty();
        }
        try {
            CloudEvent event = EventMessages.event(message.properties(), message.body());
            return ApprovalAnswers.TYPES.contains(event.getType())
                    ? Optional.of(
                            new StoredMessage(properties(message.properties(), event, estimatedTime), data(event)))
                    : Optional.empty();
        } catch (UnreadableMessageException | InvalidEventException noValidAnswer) {
            return Optional.empty();
        }
    }

    private static BasicProperties properties(BasicProperties sent, CloudEvent answer, Instant estimatedTime) {
        String order = ShopEvents.subject(ShopEvents.read(answer.getType(), data(EventMessages.inJson(answer))))
                .toString();
        Instant time =
                answer.getTime() == null ? estimatedTime : answer.getTime().toInstant();

        var headers = new HashMap<>(Objects.requireNonNullElse(sent.getHeaders(), Map.of()));
        headers.keySet().removeIf(name -> name.startsWith("cloudEvents_"));
        for (String name : answer.getAttributeNames()) {
            headers.put(PREFIX + name, String.valueOf(answer.getAttribute(name)));
        }
        for (String name : answer.getExtensionNames()) {
            headers.put(name.equals("traceparent") ? name : PREFIX + name, String.valueOf(answer.getExtension(name)));
        }
        headers.remove(PREFIX + "datacontenttype");
        headers.put(PREFIX + "subject", order);
        headers.put(PREFIX + "correlationid", order);
        headers.put(PREFIX + "time", time.toString());
        return sent.builder()
                .messageId(Objects.requireNonNullElse(sent.getMessageId(), answer.getId()))
                .type(Objects.requireNonNullElse(sent.getType(), answer.getType()))
                .contentType(answer.getDataContentType())
                .correlationId(order)
                .headers(headers)
                .build();
    }

    private static byte[] data(CloudEvent event) {
        return event.getData() == null ? new byte[0] : event.getData().toBytes();
    }
}
