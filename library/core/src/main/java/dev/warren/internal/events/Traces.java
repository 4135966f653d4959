package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Steps of traces as the headers {@code traceparent}, {@code tracestate} (W3C Trace Context, level 1) and {@code baggage} (W3C Baggage) carry them. */
public final class Traces {

    /** The header of messages, and of requests over HTTP. */
    public static final String HEADER = "traceparent";

    private static final String STATE = "tracestate";
    private static final String BAGGAGE = "baggage";

    private static final Limits OF_STATE = new Limits(Pattern.compile("[!-~]+=[ -~]+"), 32, 512);
    /** For one broken escape OpenTelemetry would drop all members. */
    private static final Limits OF_BAGGAGE =
            new Limits(Pattern.compile("[\\w!#$%&'*+.^`|~-]+=(?!.*%(?!\\p{XDigit}{2}))[!-~]*"), 64, 8192);

    private static final Pattern PADDED = Pattern.compile("[ \\t]{0,8}([=;])[ \\t]{0,8}");

    static final TextMapGetter<Function<String, @Nullable String>> BY_NAME = new ByName();

    private Traces() {}

    /** A new step of the trace that {@code parent} belongs to, or the first step of a new one; with its baggage. */
    public static SpanContext next(SpanContext parent) {
        var random = ThreadLocalRandom.current();
        String trace =
                parent.isValid() ? parent.getTraceId() : TraceId.fromLongs(random.nextLong(), random.nextLong() | 1);
        var flags = parent.isValid() ? parent.getTraceFlags() : TraceFlags.getSampled();
        var step = SpanContext.create(trace, SpanId.fromLong(random.nextLong() | 1), flags, parent.getTraceState());
        return parent instanceof BaggageStep it ? new BaggageStep(step, it.baggage()) : step;
    }

    /** The step in which this thread works, with the baggage that is current. */
    public static SpanContext current() {
        SpanContext step = Span.current().getSpanContext();
        if (Baggage.current().isEmpty()) {
            return bare(step);
        }
        var headers = new HashMap<String, String>();
        W3CBaggagePropagator.getInstance()
                .inject(Context.current(), headers, (same, name, value) -> headers.put(name, value));
        return with(bare(step), headers.get(BAGGAGE));
    }

    /** A span that records nothing, by which a step and its baggage are made current. */
    public static Span span(SpanContext step) {
        return inheriting(Span.wrap(bare(step)), step);
    }

    /** The same span with the baggage of its parent. */
    public static Span inheriting(Span span, SpanContext parent) {
        return parent instanceof BaggageStep it ? new BaggageSpan(span, it.baggage()) : span;
    }

    /** The step that sent a message, invalid if it names none. */
    public static SpanContext of(BasicProperties properties) {
        return read(name -> Headers.text(properties, name));
    }

    /** The step that headers name, invalid if none; it may have baggage even then. What is malformed or beyond the limits is left out. */
    public static SpanContext read(Function<String, @Nullable String> headers) {
        var context = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, BY_NAME);
        return with(Span.fromContext(context).getSpanContext(), headers.apply(BAGGAGE));
    }

    /** Sets {@code traceparent}, and the other two headers if the step has something for them. */
    public static void write(SpanContext step, BiConsumer<String, String> headers) {
        headers.accept(HEADER, header(step));
        if (!step.getTraceState().isEmpty()) {
            headers.accept(STATE, state(step));
        }
        if (step instanceof BaggageStep it) {
            headers.accept(BAGGAGE, it.baggage());
        }
    }

    public static String header(SpanContext context) {
        return "00-" + context.getTraceId() + "-" + context.getSpanId() + "-"
                + context.getTraceFlags().asHex();
    }

    /** A step as one text for a table: its {@code traceparent} and, if it has either, baggage and state, each after a space. */
    public static String stored(SpanContext step) {
        String baggage = step instanceof BaggageStep it ? it.baggage() : "";
        return baggage.isEmpty() && step.getTraceState().isEmpty()
                ? header(step)
                : String.join(" ", header(step), baggage, state(step));
    }

    /** Reads a {@code traceparent} or a {@linkplain #stored stored} step: what is neither is invalid, and the receiver starts a new trace. */
    public static SpanContext parse(@Nullable String header) {
        if (header == null) {
            return SpanContext.getInvalid();
        }
        String[] parts = header.split(" ", 3);
        var headers = parts.length == 3
                ? Map.of(HEADER, parts[0], BAGGAGE, parts[1], STATE, parts[2])
                : Map.of(HEADER, header);
        return read(headers::get);
    }

    private static String state(SpanContext step) {
        var members = new StringJoiner(",");
        step.getTraceState().forEach((vendor, value) -> members.add(vendor + "=" + value));
        return members.toString();
    }

    private static SpanContext bare(SpanContext step) {
        return step instanceof BaggageStep it ? it.step() : step;
    }

    private static SpanContext with(SpanContext step, @Nullable String baggage) {
        String kept =
                baggage == null ? "" : OF_BAGGAGE.keep(PADDED.matcher(baggage).replaceAll("$1"));
        return kept.isEmpty() ? step : new BaggageStep(step, kept);
    }

    /** Of a header that is a list; members are kept or left out whole, the first ones first. */
    private record Limits(Pattern form, int members, int characters) {

        String keep(String header) {
            var kept = new StringJoiner(",");
            int count = 0;
            for (String padded : header.split(",", -1)) {
                String member = padded.strip();
                int length = count == 0 ? member.length() : kept.length() + 1 + member.length();
                if (count < members
                        && length <= characters
                        && form.matcher(member).matches()) {
                    kept.add(member);
                    count++;
                }
            }
            return kept.toString();
        }
    }

    private static final class ByName implements TextMapGetter<Function<String, @Nullable String>> {

        @Override
        public Iterable<String> keys(Function<String, @Nullable String> headers) {
            return List.of(HEADER, STATE, BAGGAGE);
        }

        @Override
        public @Nullable String get(@Nullable Function<String, @Nullable String> headers, String name) {
            String value = headers == null ? null : headers.apply(name);
            return value != null && name.equals(STATE) ? OF_STATE.keep(value) : value;
        }
    }
}
