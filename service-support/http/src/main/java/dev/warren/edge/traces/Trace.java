package dev.warren.edge.traces;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.warren.messaging.registry.Instance;
import io.micronaut.core.annotation.Introspected;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The spans that were collected for a trace.
 *
 * @param spans The spans, ordered by start time.
 * @param missing The instances whose spans could not be collected. They may hold more spans of this trace.
 */
@Introspected
@JsonIgnoreProperties(ignoreUnknown = true)
record Trace(String traceId, List<Step> spans, List<Missing> missing) {

    static Trace without(String traceId, Missing missing) {
        return new Trace(traceId, List.of(), List.of(missing));
    }

    /** Together with what another instance knows. */
    Trace with(Trace other) {
        return new Trace(
                traceId,
                Stream.concat(spans.stream(), other.spans.stream()).toList(),
                Stream.concat(missing.stream(), other.missing.stream()).toList());
    }

    Trace inOrder() {
        return new Trace(
                traceId,
                spans.stream().sorted(Comparator.comparing(Step::startedAt)).toList(),
                missing);
    }

    /**
     * One span.
     *
     * @param traceId The trace ID. It differs from the requested ID for a batch commit that belongs to the trace of the
     *     batch's first message.
     * @param parentSpanId The ID of the parent span, or null for the root span.
     * @param instance The instance that recorded the span, or null if that instance had not yet connected to the
     *     broker.
     * @param micros The duration in microseconds.
     * @param links Related spans, such as those of the messages in a batch.
     */
    @Introspected
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Step(
            String traceId,
            String spanId,
            @Nullable String parentSpanId,
            String name,
            Kind kind,
            String service,
            @Nullable UUID instance,
            Instant startedAt,
            long micros,
            boolean isError,
            Map<String, String> attributes,
            List<Link> links) {

        /** Completes a span from an added service's console, which does not name its origin. */
        Step recordedBy(Instance origin) {
            return new Step(
                    traceId,
                    spanId,
                    parentSpanId,
                    name,
                    kind,
                    origin.service(),
                    origin.id(),
                    startedAt,
                    micros,
                    isError,
                    attributes,
                    List.of());
        }
    }

    /** The OpenTelemetry span kind. */
    enum Kind {
        INTERNAL,
        SERVER,
        CLIENT,
        PRODUCER,
        CONSUMER
    }

    @Introspected
    record Link(String traceId, String spanId) {}

    /**
     * An instance whose spans could not be collected.
     *
     * @param reason Why the request to the instance failed.
     */
    @Introspected
    record Missing(String service, UUID instance, String reason) {}
}
