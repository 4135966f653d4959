package dev.warren.saga;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What will happen to waiting instances if no reply arrives. Compensations that have not begun are assumed to succeed.
 *
 * <p>The forecast stops at a step that is retried without limit.
 *
 * @param instances how many instances were examined
 * @param from when the first of them is affected by a deadline, or null if none has one
 * @param until when the last deadline that was followed expires, or null
 * @param endings how many reach each status; an active status means that they keep waiting
 * @param actions how often each event is published or effect is called, such as {@code publish ReleaseRoom}
 * @since 0.1.0
 */
public record SagaForecast(
        long instances,
        @Nullable Instant from,
        @Nullable Instant until,
        Map<SagaStatus, Long> endings,
        Map<String, Long> actions) {

    public SagaForecast {
        endings = Collections.unmodifiableMap(new TreeMap<>(endings));
        actions = Collections.unmodifiableMap(new LinkedHashMap<>(actions));
    }

    /**
     * Returns a sentence such as {@code Without a reply, from 2030-01-01T14:05:00Z: 214 will be compensated; 214 x
     * publish ReleaseRoom}.
     */
    public String summary() {
        var parts = new ArrayList<String>();
        endings.forEach((status, count) -> parts.add(count + " " + describe(status)));
        actions.forEach((action, count) -> parts.add(count + " x " + action));
        return parts.isEmpty()
                ? "No instance is waiting"
                : "Without a reply%s: %s".formatted(from == null ? "" : ", from " + from, String.join("; ", parts));
    }

    private static String describe(SagaStatus status) {
        return switch (status) {
            case NOT_STARTED, RUNNING, COMPENSATING -> "will keep waiting";
            case PARKED -> "will wait for an operator";
            case COMPLETED -> "will complete";
            case COMPENSATED -> "will be compensated";
        };
    }
}
