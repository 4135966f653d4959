package dev.warren.internal.codec;

import com.rabbitmq.client.AMQP.BasicProperties;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A message from an existing queue or exchange, with the properties that its publisher set. */
@SuppressWarnings("ArrayRecordComponent") // it is only passed on, and never compared
public record ForeignMessage(
        String queue, String routingKey, BasicProperties properties, byte[] body, boolean isFromWarren) {
    private static final Pattern COMPRESSED = Pattern.compile("(?i)(gzip|deflate|zip)\\b.*");

    /** Returns a message of Warren in this form if it has a {@linkplain MessageBody marker}, which a codec must see. */
    public static @Nullable ForeignMessage ifMarked(BasicProperties properties, byte[] body) {
        return MessageBody.Mapper.of(properties) == MessageBody.Mapper.UNMARKED
                ? null
                : new ForeignMessage("", "", properties, body, true);
    }

    /** Returns whether Warren's default mapper has written the body. */
    public boolean hasDefaultJson() {
        return isFromWarren && mapper() == MessageBody.Mapper.UNMARKED;
    }

    public MessageBody.Mapper mapper() {
        return MessageBody.Mapper.of(properties);
    }

    /** Returns false for the result of {@link #ifMarked}. */
    public boolean isFromExistingQueue() {
        return !queue.isEmpty();
    }

    /** Returns the reason and the remedy if the body is in a form that only the publisher's framework unpacks. */
    public Optional<String> whyUnreadable() {
        String remedy = "Keep the framework's own listener, such as @RabbitListener, for the queue " + queue;
        if (COMPRESSED.matcher(String.valueOf(properties.getContentEncoding())).matches()) {
            return Optional.of(
                    "Warren does not decompress a body with content_encoding %s. %s, or stop compressing in the publisher"
                            .formatted(properties.getContentEncoding(), remedy));
        }
        if (properties.getHeaders() != null && properties.getHeaders().containsKey("springBatchFormat")) {
            return Optional.of(
                    "Warren does not split a batch with the header springBatchFormat. %s, or stop batching in the publisher"
                            .formatted(remedy));
        }
        return Optional.empty();
    }
}
