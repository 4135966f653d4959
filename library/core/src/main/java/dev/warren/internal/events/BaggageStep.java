package dev.warren.internal.events;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;

/**
 * A step of a trace with its baggage, which so gets wherever the step is handed. Steps without baggage are OpenTelemetry's own.
 *
 * @param baggage as its header has it, without spaces and within the limits
 */
record BaggageStep(SpanContext step, String baggage) implements SpanContext {

    @Override
    public String getTraceId() {
        return step.getTraceId();
    }

    @Override
    public String getSpanId() {
        return step.getSpanId();
    }

    @Override
    public TraceFlags getTraceFlags() {
        return step.getTraceFlags();
    }

    @Override
    public TraceState getTraceState() {
        return step.getTraceState();
    }

    @Override
    public boolean isRemote() {
        return step.isRemote();
    }

    /** Baggage may hold anything, and stays out of logs. */
    @Override
    public String toString() {
        return step.toString();
    }
}
