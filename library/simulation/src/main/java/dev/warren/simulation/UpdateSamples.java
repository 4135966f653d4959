package dev.warren.simulation;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Varies a made-up update. It has the values of the saga's data, so it would often change nothing and show no fault. */
record UpdateSamples<T>(T data, String key, BiFunction<T, Object, T> update, DataChecks json) {

    /** More than the prices and counts of a sample, for an update such as a higher bid. */
    private static final int LARGE_STEP = 1_000_000;

    /** Returns the sample, and a variant that changes the data if there is one. */
    List<Object> of(Object sample) {
        var known = Values.components(data).values();
        var samples = new ArrayList<>(List.of(sample));
        varied(sample, known::contains, 1).filter(this::changesData).ifPresent(samples::add);
        if (samples.stream().noneMatch(this::changesData)) {
            Stream.of(1, LARGE_STEP)
                    .flatMap(step -> varied(sample, value -> true, step).stream())
                    .filter(this::changesData)
                    .findFirst()
                    .ifPresent(samples::add);
        }
        return samples.stream().distinct().toList();
    }

    boolean changesData(Object event) {
        String before = json.json(data);
        try {
            return !before.equals(json.json(update.apply(data, event)));
        } catch (RuntimeException rejectsMadeUpValues) {
            return false;
        } finally {
            json.requireUnchanged(data, before);
        }
    }

    private Optional<Object> varied(Object record, Predicate<Object> isVaried, int step) {
        var values = new ArrayList<@Nullable Object>();
        for (Object value : Values.components(record).values()) {
            boolean isKept = value == null || key.equals(value.toString()) || !isVaried.test(value);
            values.add(isKept ? value : other(Objects.requireNonNull(value), step));
        }
        return Values.newRecord(record.getClass(), values.toArray());
    }

    private Object other(Object value, int step) {
        return switch (value) {
            case Integer it -> it + step;
            case Long it -> it + step;
            case Double it -> it + step;
            case BigDecimal it -> it.add(BigDecimal.valueOf(step));
            case Boolean it -> !it;
            case String it -> it + "2";
            case UUID it -> new UUID(it.getMostSignificantBits(), it.getLeastSignificantBits() + 1);
            case Duration it -> it.plusDays(1);
            case Temporal it when it.isSupported(ChronoUnit.DAYS) -> it.plus(1, ChronoUnit.DAYS);
            case Enum<?> it -> {
                Object[] constants = it.getDeclaringClass().getEnumConstants();
                yield constants[(it.ordinal() + 1) % constants.length];
            }
            case List<?> it when !it.isEmpty() -> List.copyOf(it.subList(1, it.size()));
            case Record it -> varied(it, any -> true, step).orElse(it);
            default -> value;
        };
    }
}
