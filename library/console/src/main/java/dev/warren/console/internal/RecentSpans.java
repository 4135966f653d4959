package dev.warren.console.internal;

import dev.warren.WarrenBuilder;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps Warren's latest spans in memory, so that the shop can show them in an order's trace. Thread-safe. */
final class RecentSpans implements SpanSource {

    private static final int KEPT = 5_000;

    private final Deque<ReadableSpan> spans = new ArrayDeque<>();

    private record Span(
            String traceId,
            String spanId,
            @Nullable String parentSpanId,
            String name,
            SpanKind kind,
            Instant startedAt,
            long micros,
            boolean isError,
            Map<String, String> attributes) {}

    private record Telemetry(TracerProvider getTracerProvider, ContextPropagators getPropagators)
            implements OpenTelemetry {}

    @Override
    public void record(WarrenBuilder service, boolean hasOpenTelemetry) {
        if (hasOpenTelemetry) {
            throw new IllegalStateException("warren.console.spans=true would take Warren's spans from the"
                    + " application's OpenTelemetry bean. Remove the property, and read the traces in your collector");
        }
        var provider =
                SdkTracerProvider.builder().addSpanProcessor(new Keeper()).build();
        service.tracing(new Telemetry(provider, ContextPropagators.noop()));
    }

    @Override
    public List<?> find(String traceId) {
        List<ReadableSpan> all;
        synchronized (spans) {
            all = List.copyOf(spans);
        }
        return all.stream()
                .filter(it -> it.getSpanContext().getTraceId().equals(traceId))
                .map(it -> describe(it.toSpanData()))
                .toList();
    }

    private static Span describe(SpanData span) {
        var attributes = new TreeMap<String, String>();
        span.getAttributes().forEach((name, value) -> attributes.put(name.getKey(), String.valueOf(value)));
        return new Span(
                span.getTraceId(),
                span.getSpanId(),
                span.getParentSpanContext().isValid() ? span.getParentSpanId() : null,
                span.getName(),
                span.getKind(),
                Instant.ofEpochSecond(0, span.getStartEpochNanos()),
                (span.getEndEpochNanos() - span.getStartEpochNanos()) / 1_000,
                span.getStatus().getStatusCode() == StatusCode.ERROR,
                attributes);
    }

    private final class Keeper implements SpanProcessor {

        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onEnd(ReadableSpan span) {
            synchronized (spans) {
                if (spans.size() == KEPT) {
                    spans.removeFirst();
                }
                spans.addLast(span);
            }
        }

        @Override
        public boolean isEndRequired() {
            return true;
        }
    }
}
