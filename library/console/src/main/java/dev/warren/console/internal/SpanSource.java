package dev.warren.console.internal;

import dev.warren.WarrenBuilder;
import java.util.List;

/** Keeps the console independent of the OpenTelemetry SDK, which is optional. */
public interface SpanSource {

    /** Returns the spans for the property {@code warren.console.spans}. */
    static SpanSource recent() {
        try {
            Class.forName("io.opentelemetry.sdk.trace.SdkTracerProvider");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "warren.console.spans=true needs the dependency io.opentelemetry:opentelemetry-sdk-trace", e);
        }
        return new RecentSpans();
    }

    /**
     * Makes a service record its spans here.
     *
     * @throws IllegalStateException if the application has OpenTelemetry, which would no longer get Warren's spans
     */
    void record(WarrenBuilder service, boolean hasOpenTelemetry);

    /** Returns the spans of a trace in the form of the shop's {@code GET /traces/{id}}. */
    List<?> find(String traceId);
}
