package dev.warren.console;

import dev.warren.WarrenBuilder;
import java.util.List;

/** Keeps the console independent of the OpenTelemetry SDK, which is optional. */
public interface SpanSource {

    /**
     * Makes a service record its spans here.
     *
     * @throws IllegalStateException if the application has OpenTelemetry, which would no longer get Warren's spans
     */
    void record(WarrenBuilder service, boolean hasOpenTelemetry);

    /** Returns the spans of a trace in the form of the shop's {@code GET /traces/{id}}. */
    List<?> find(String traceId);
}
