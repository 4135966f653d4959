package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.messaging.PublishInterceptor;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** The headers that an application sets on its events, as opposed to those of Warren, tracing and the broker. */
public final class ApplicationHeaders {

    /** RabbitMQ routes by {@code CC} and {@code BCC}. */
    private static final Pattern RESERVED = Pattern.compile(
            "warren-.*|cloudEvents[:_].*|traceparent|tracestate|baggage|B?CC"
                    + "|x-(delivery-count|acquired-count|stream-offset|death|(first|last)-death-.*)",
            Pattern.DOTALL);

    /** AMQP's limit for a short string. */
    private static final int LONGEST_NAME_BYTES = 255;

    private static final Pattern REQUEST_OR_TRACE = Pattern.compile(
            ".*(request|req|trace|span|correlation|causation)(id)?|.*trace(parent|state|context)|x?b3.*");

    private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]");

    private ApplicationHeaders() {}

    /** Returns whether a header could say whose data an event has, as any can that does not identify a request. */
    public static boolean mayBeTenant(String name) {
        return !REQUEST_OR_TRACE
                .matcher(SEPARATOR.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(""))
                .matches();
    }

    public static Map<String, String> of(BasicProperties properties) {
        var headers = new HashMap<String, String>();
        Headers.of(properties).forEach((name, value) -> {
            String text = RESERVED.matcher(name).matches() ? null : Headers.text(value);
            if (text != null) {
                headers.put(name, text);
            }
        });
        return headers;
    }

    /**
     * Returns the given headers after the interceptors have run. A null that an interceptor puts means that it has no
     * value, so the header stays as it was.
     *
     * @throws IllegalArgumentException if {@link #check} refuses the result
     */
    public static Map<String, String> intercepted(
            Object event, Map<String, String> given, Collection<PublishInterceptor> interceptors) {
        Map<String, String> headers = new HashMap<>(given);
        for (PublishInterceptor interceptor : interceptors) {
            Map<String, String> before = headers;
            var after = new HashMap<String, String>(before);
            interceptor.intercept(event, after);
            after.entrySet().removeIf(it -> it.getValue() == null && !before.containsKey(it.getKey()));
            before.forEach((name, value) -> {
                if (after.containsKey(name)) {
                    after.putIfAbsent(name, value);
                }
            });
            headers = after;
        }
        check(headers);
        return headers;
    }

    /** @throws IllegalArgumentException if a name is reserved, empty or too long, or a value is null */
    public static void check(Map<String, String> headers) {
        headers.forEach((name, value) -> {
            if (name == null || name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME_BYTES) {
                throw new IllegalArgumentException("A header name must have 1 to %s bytes but was \"%s\""
                        .formatted(LONGEST_NAME_BYTES, MessageSize.shortened(String.valueOf(name))));
            }
            if (RESERVED.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "Header %s is reserved for Warren, tracing or the broker; choose another name".formatted(name));
            }
            if (value == null) {
                throw new IllegalArgumentException(
                        "Header %s is null; give it a value or leave it out".formatted(name));
            }
        });
    }
}
