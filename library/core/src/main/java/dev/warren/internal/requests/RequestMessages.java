package dev.warren.internal.requests;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.Traces;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.RequestException.Reason;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Requests and their replies as AMQP properties; pure.
 *
 * <p>The time allowed travels as a duration, never as an instant: clocks of two machines differ by more than most deadlines. The broker
 * counts it in the queue ({@code expiration}), the handler from the moment of delivery.
 */
final class RequestMessages {

    static final String REPLIES_PREFIX = "replies.";

    static final String PROBLEM = "application/problem+json";

    /** The reasons that a reply can have. The others are failures on the way to the service. */
    static final Set<Reason> REPLIED =
            Set.of(Reason.NOT_FOUND, Reason.BAD_REQUEST, Reason.UNSUPPORTED_CONTENT_TYPE, Reason.FAILED);

    private static final String ACCEPT = "accept";
    private static final String CAUSATION = "causationid";
    private static final String STATUS = "status";
    private static final String OK = "OK";
    private static final String TIME_ALLOWED = "time-allowed-ms";
    private static final int TRANSIENT = 1;
    private static final Pattern ID = Pattern.compile("[0-9a-zA-Z-]{1,64}");
    private static final Pattern MILLIS = Pattern.compile("[1-9][0-9]{0,8}");

    private RequestMessages() {}

    /**
     * What a caller has sent.
     *
     * @param timeAllowed empty if the caller names none that is a number
     */
    record Received(
            String id,
            @Nullable String type,
            String replyTo,
            @Nullable String contentType,
            String accept,
            Optional<Duration> timeAllowed,
            SpanContext trace) {}

    /** The body of a reply that is no answer. Always JSON: the format that was wanted may be what is refused. */
    public record Refusal(String code, String detail) {}

    static BasicProperties question(
            String id, String type, String replyTo, Format format, Duration timeAllowed, SpanContext trace) {
        String millis = Long.toString(timeAllowed.toMillis());
        var headers = new HashMap<String, Object>(Map.of(ACCEPT, format.mediaType(), TIME_ALLOWED, millis));
        Traces.write(trace, headers::put);
        return new BasicProperties.Builder()
                .messageId(id)
                .correlationId(id)
                .type(type)
                .replyTo(replyTo)
                .contentType(format.mediaType())
                .expiration(millis)
                .deliveryMode(TRANSIENT)
                .headers(headers)
                .build();
    }

    /** Reads a question; empty if it names nobody who could be answered. */
    static Optional<Received> question(BasicProperties properties) {
        String id = properties.getCorrelationId();
        String replyTo = properties.getReplyTo();
        if (id == null || !ID.matcher(id).matches() || replyTo == null || !replyTo.startsWith(REPLIES_PREFIX)) {
            return Optional.empty();
        }
        String accept = Headers.text(properties, ACCEPT);
        return Optional.of(new Received(
                id,
                properties.getType(),
                replyTo,
                properties.getContentType(),
                accept == null ? Format.JSON.mediaType() : accept,
                Optional.ofNullable(Headers.text(properties, TIME_ALLOWED))
                        .filter(MILLIS.asMatchPredicate())
                        .map(millis -> Duration.ofMillis(Long.parseLong(millis))),
                Traces.of(properties)));
    }

    static BasicProperties answer(Received question, Format format) {
        return reply(question, OK, format.mediaType());
    }

    static BasicProperties refusal(Received question, Reason reason) {
        return reply(question, reason.name(), PROBLEM);
    }

    private static BasicProperties reply(Received question, String status, String contentType) {
        var properties = new BasicProperties.Builder()
                .correlationId(question.id())
                .type(question.type())
                .contentType(contentType)
                .deliveryMode(TRANSIENT)
                .headers(Map.of(
                        STATUS, status, CAUSATION, question.id(), Traces.HEADER, Traces.header(question.trace())));
        question.timeAllowed().ifPresent(it -> properties.expiration(Long.toString(it.toMillis())));
        return properties.build();
    }

    static boolean isAnswer(BasicProperties reply) {
        return OK.equals(Headers.text(reply, STATUS));
    }

    /** Why the service has not answered, if that is what the reply says. */
    static Optional<Reason> reason(BasicProperties reply) {
        String status = Headers.text(reply, STATUS);
        return REPLIED.stream().filter(reason -> reason.name().equals(status)).findFirst();
    }
}
