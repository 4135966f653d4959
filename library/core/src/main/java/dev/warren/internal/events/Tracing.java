package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

/**
 * Begins the spans of this process, with the names and attributes of OpenTelemetry's semantic conventions for messaging and RabbitMQ. They
 * hold ids, types and places, never what a message says, so nothing personal. Never blocks. Thread-safe.
 *
 * <p>A span that nobody records still is a step of its trace, with an id of its own: what goes out always names a valid trace.
 */
public final class Tracing {

    /** The business process: an order's id. */
    public static final AttributeKey<String> CONVERSATION = AttributeKey.stringKey("messaging.message.conversation_id");

    private static final Tracing NONE = new Tracing(OpenTelemetry.noop());

    private final Tracer tracer;

    public Tracing(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("dev.warren");
    }

    public static Tracing none() {
        return NONE;
    }

    /**
     * Begins a step that whoever calls ends.
     *
     * @param parent the step that led to it; invalid if this one is the first
     */
    public Span begin(SpanKind kind, String name, SpanContext parent) {
        Span span = tracer.spanBuilder(name)
                .setSpanKind(kind)
                .setParent(Context.root().with(Traces.span(parent)))
                .startSpan();
        SpanContext own = span.getSpanContext();
        // Where there is no SDK, nothing comes back, or the parent.
        return own.isValid() && !own.getSpanId().equals(parent.getSpanId())
                ? Traces.inheriting(span, parent)
                : Traces.span(Traces.next(parent));
    }

    /** A decision about something that came from within the service: a command, a result, a passed deadline. */
    public Span deciding(Object input, SpanContext parent) {
        return begin(SpanKind.INTERNAL, "decide " + input.getClass().getSimpleName(), parent);
    }

    /** From the moment a message is published until the broker has confirmed it. Its parent is the step in which it was said. */
    public Span publishing(Message message) {
        String destination = message.exchange() + ":" + message.routingKey();
        Span span = begin(SpanKind.PRODUCER, "publish " + destination, Traces.of(message.properties()));
        if (span.isRecording()) {
            describe(span, "publish", "send", destination, message.properties(), message.body());
            span.setAttribute("messaging.rabbitmq.destination.routing_key", message.routingKey());
        }
        return span;
    }

    /** From the moment a message is delivered until what it led to is committed. Its parent is the step that published it. */
    public Span processing(String queue, Delivery delivery) {
        String exchange = delivery.envelope().getExchange();
        String routingKey = delivery.envelope().getRoutingKey();
        String place = routingKey.equals(queue) ? queue : routingKey + ":" + queue;
        String destination = exchange.isEmpty() ? place : exchange + ":" + place;
        Span span = begin(SpanKind.CONSUMER, "process " + destination, Traces.of(delivery.properties()));
        if (span.isRecording()) {
            describe(span, "process", "process", destination, delivery.properties(), delivery.body());
            span.setAttribute("messaging.rabbitmq.destination.routing_key", routingKey);
            span.setAttribute("messaging.rabbitmq.message.delivery_tag", delivery.tag());
            if (delivery.envelope().isRedeliver()) {
                span.setAttribute("warren.redelivered", true);
            }
        }
        return span;
    }

    /** That an entry of a stream was read, for whoever follows it. */
    public Span reading(String stream, BasicProperties properties, byte[] body) {
        Span span = begin(SpanKind.CONSUMER, "process " + stream, Traces.of(properties));
        if (span.isRecording()) {
            describe(span, "process", "process", stream, properties, body);
        }
        return span;
    }

    /** A call of something outside: a payment provider, a mail server. */
    public Span performing(String dependency, Object effect, SpanContext parent) {
        Span span = begin(SpanKind.CLIENT, "perform " + effect.getClass().getSimpleName(), parent);
        span.setAttribute("peer.service", dependency);
        return span;
    }

    /** A question to another service, until its answer comes. */
    public Span asking(String type, SpanContext parent) {
        String destination = Definitions.REQUESTS + ":" + type;
        Span span = begin(SpanKind.CLIENT, "ask " + destination, parent);
        span.setAttribute("messaging.destination.name", destination);
        span.setAttribute("messaging.rabbitmq.destination.routing_key", type);
        span.setAttribute("messaging.system", "rabbitmq");
        span.setAttribute("messaging.operation.name", "ask");
        span.setAttribute("messaging.operation.type", "send");
        return span;
    }

    /** Ends a step; null if it succeeded, see {@link #fail}. */
    public static void end(Span span, @Nullable String kind) {
        if (kind == null) {
            span.end();
        } else {
            fail(span, kind);
        }
    }

    /** Ends a step that did not succeed; says of what kind the failure was, and never more: its words may be anybody's. */
    public static void fail(Span span, String kind) {
        span.setStatus(StatusCode.ERROR);
        span.setAttribute("error.type", kind);
        span.end();
    }

    private static void describe(
            Span span, String operation, String type, String destination, BasicProperties properties, byte[] body) {
        span.setAttribute("messaging.system", "rabbitmq");
        span.setAttribute("messaging.operation.name", operation);
        span.setAttribute("messaging.operation.type", type);
        span.setAttribute("messaging.destination.name", destination);
        span.setAttribute("messaging.message.body.size", body.length);
        if (properties.getMessageId() != null) {
            span.setAttribute("messaging.message.id", properties.getMessageId());
        }
        String correlation = Correlation.shown(properties);
        if (correlation != null) {
            span.setAttribute(CONVERSATION, correlation);
        }
    }
}
