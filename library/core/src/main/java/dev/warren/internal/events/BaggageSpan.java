package dev.warren.internal.events;

import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A span whose step has baggage: it is current whenever the span is. */
record BaggageSpan(Span span, String baggage) implements Span {

    @Override
    public SpanContext getSpanContext() {
        return new BaggageStep(span.getSpanContext(), baggage);
    }

    @Override
    public Context storeInContext(Context context) {
        return W3CBaggagePropagator.getInstance().extract(context.with(span), name -> baggage, Traces.BY_NAME);
    }

    @Override
    public <T> Span setAttribute(AttributeKey<T> key, @Nullable T value) {
        span.setAttribute(key, value);
        return this;
    }

    @Override
    public Span addEvent(String name, Attributes attributes) {
        span.addEvent(name, attributes);
        return this;
    }

    @Override
    public Span addEvent(String name, Attributes attributes, long time, TimeUnit unit) {
        span.addEvent(name, attributes, time, unit);
        return this;
    }

    @Override
    public Span addLink(SpanContext other, Attributes attributes) {
        span.addLink(other, attributes);
        return this;
    }

    @Override
    public Span setStatus(StatusCode status, String description) {
        span.setStatus(status, description);
        return this;
    }

    @Override
    public Span recordException(Throwable thrown, Attributes attributes) {
        span.recordException(thrown, attributes);
        return this;
    }

    @Override
    public Span updateName(String name) {
        span.updateName(name);
        return this;
    }

    @Override
    public void end() {
        span.end();
    }

    @Override
    public void end(long time, TimeUnit unit) {
        span.end(time, unit);
    }

    @Override
    public boolean isRecording() {
        return span.isRecording();
    }
}
