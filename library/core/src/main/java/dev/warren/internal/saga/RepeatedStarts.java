package dev.warren.internal.saga;

import dev.warren.internal.events.ApplicationHeaders;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Distinguishes a repeated start of an instance from another process that has the same key. */
public final class RepeatedStarts {

    private RepeatedStarts() {}

    /**
     * Returns why a start of an instance that has started is refused. Returns empty if it repeats the first start, or
     * cannot be compared with it.
     *
     * @param state the instance's current state
     */
    static Optional<String> refusal(
            StepsProgram<?> program, StepsInput.Start start, RowDetails row, @Nullable Object state) {
        String stored = row.stamp().start();
        if (stored == null || !(start.start() instanceof SagaInput.Start input)) {
            return Optional.empty();
        }
        StartDigest first = StartDigest.parse(stored);
        if (!first.isComparableTo(StartDigest.eventOf(program, start))) {
            return Optional.empty();
        }
        Map<String, String> headers = row.stamp().headers();
        String current = row.data();
        // Equal data can have another JSON: a set has no fixed order, and a release may have added a field.
        boolean hasSameData = first.covers(program.data().toJson(input.data()), headers)
                || (current != null
                        && first.covers(current, headers)
                        && state instanceof SagaState<?> saga
                        && input.data().equals(saga.data()));
        Class<?> event = start.event();
        return refusal(program.name(), hasSameData, headers, start.headers())
                .map(it -> event == null
                        ? it
                        : "%s. Then redrive this %s, or discard it if it only repeats the start"
                                .formatted(it, event.getSimpleName()));
    }

    /** Returns why a second start is refused, or empty if it repeats the first. The values may be personal data. */
    public static Optional<String> refusal(
            String saga, boolean hasSameData, Map<String, String> firstHeaders, Map<String, String> headers) {
        List<String> differing = Stream.concat(firstHeaders.keySet().stream(), headers.keySet().stream())
                .distinct()
                .filter(it ->
                        !Objects.equals(firstHeaders.get(it), headers.get(it)) && ApplicationHeaders.mayBeTenant(it))
                .sorted()
                .toList();
        if (hasSameData && differing.isEmpty()) {
            return Optional.empty();
        }
        String ofHeaders = "another value of the header " + String.join(", ", differing);
        String difference = differing.isEmpty() ? "other data" : (hasSameData ? "" : "other data and ") + ofHeaders;
        return Optional.of(("Saga %s already has an instance with this key, which has started with %s. Make the key"
                        + " unique, for example with the tenant or the number of the run%s")
                .formatted(
                        saga,
                        difference,
                        hasSameData
                                ? ". If the header may differ, let the publish interceptor omit it for the saga's data"
                                : ""));
    }
}
