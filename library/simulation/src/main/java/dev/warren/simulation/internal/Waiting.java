package dev.warren.simulation.internal;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rows that wait for a time, and what it means when that has passed. */
public record Waiting<R, I>(Map<?, R> rows, Function<R, Instant> deadline, Function<R, I> passed) {

    public Stream<Instant> deadlines() {
        return rows.values().stream().map(deadline).filter(Objects::nonNull);
    }

    public List<I> due(Instant now, int limit) {
        return rows.values().stream()
                .filter(row -> deadline.apply(row) != null && !now.isBefore(deadline.apply(row)))
                .sorted(Comparator.comparing(deadline))
                .limit(limit)
                .map(passed)
                .toList();
    }
}
