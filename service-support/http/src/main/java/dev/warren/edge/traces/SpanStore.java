package dev.warren.edge.traces;

import dev.warren.edge.traces.Trace.Step;
import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Value;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.convert.format.ReadableBytes;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps the latest spans of this instance in memory. Never blocks. Thread-safe. */
@Singleton
final class SpanStore implements SpanProcessor {

    private final SpanRing ring;
    private final String service;

    SpanStore(TraceSettings settings, @Value("${micronaut.application.name:service}") String service) {
        this.ring = new SpanRing(settings.memory());
        this.service = service;
    }

    /** Those of one trace, and those linked to it, in the order in which they ended. */
    List<Step> find(String trace, @Nullable UUID instance) {
        var recorder = new SpanBytes.Recorder(service, instance);
        return ring.find(HexFormat.of().parseHex(trace)).stream()
                .map(record -> SpanBytes.read(record, recorder))
                .toList();
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
        // Only what has ended is kept.
    }

    @Override
    public boolean isStartRequired() {
        return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
        ring.add(SpanBytes.write(span.toSpanData()));
    }

    @Override
    public boolean isEndRequired() {
        return !ring.keepsNothing();
    }

    /**
     * In-memory trace storage, under {@code warren.traces}. Configure sampling and export with the standard
     * OpenTelemetry variables ({@code OTEL_…}).
     *
     * @param memory The size of the buffer for this instance's most recent spans, 0 (disabled) to 256 MB. A span uses
     *     about 350 bytes.
     * @param timeout How long to wait for another instance when collecting the spans of a trace, 10 ms to 1 min.
     */
    @ConfigurationProperties("warren.traces")
    record TraceSettings(
            @Bindable(defaultValue = "8MB") @ReadableBytes int memory,
            @Bindable(defaultValue = "2s") Duration timeout) {

        private static final int MOST = 256 * 1024 * 1024;

        TraceSettings {
            Settings.between("warren.traces.memory", memory, 0, MOST);
            Settings.between("warren.traces.timeout", timeout, Duration.ofMillis(10), Duration.ofMinutes(1));
        }
    }
}
