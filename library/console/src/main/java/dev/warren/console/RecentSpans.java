package dev.warren.console;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Keeps Warren's latest spans in memory, so that the shop can show them in an order's trace. Thread-safe. */
final class RecentSpans implements SpanSource {

    /** The property that a secured shop sets for its added services. */
    static final String SECRET_FILE = "edge.security.secret-file";

    private static final int KEPT = 5_000;
    private static final String HMAC = "HmacSHA256";

    private final Deque<ReadableSpan> spans = new ArrayDeque<>();
    private final @Nullable SecretKeySpec key;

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

    /** @param secretFile if it is given, a request needs the shop's signature */
    RecentSpans(@Nullable String secretFile) {
        try {
            key = secretFile == null
                    ? null
                    : new SecretKeySpec(
                            Files.readString(Path.of(secretFile)).strip().getBytes(UTF_8), HMAC);
        } catch (IOException e) {
            throw new UncheckedIOException(SECRET_FILE + " must be a readable file but was " + secretFile, e);
        }
    }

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
    public List<?> find(String traceId, @Nullable String signature) {
        if (key != null && (signature == null || !MessageDigest.isEqual(sign(traceId), signature.getBytes(UTF_8)))) {
            throw new Problem(
                    403, "ROLE_MISSING", "In a secured shop, call its GET /traces/ID with an operator's token instead");
        }
        List<ReadableSpan> all;
        synchronized (spans) {
            all = List.copyOf(spans);
        }
        return all.stream()
                .filter(it -> it.getSpanContext().getTraceId().equals(traceId))
                .map(it -> describe(it.toSpanData()))
                .toList();
    }

    /** A signature opens one trace, whereas the operator's token would open the whole shop. */
    private byte[] sign(String traceId) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return HexFormat.of()
                    .formatHex(mac.doFinal(("spans:" + traceId).getBytes(UTF_8)))
                    .getBytes(UTF_8);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HMAC + " is not available in this JVM", e);
        }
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
