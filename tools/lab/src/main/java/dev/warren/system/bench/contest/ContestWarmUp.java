package dev.warren.system.bench.contest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Warms a contestant in steps until its rate is steady, or until a time limit. The rate is steady when the last two steps
 * are at most 5% faster than the best step before them, and the JIT compiler was busy for at most a quarter of the last
 * step. A starved compiler also keeps the rate flat, so the rate alone does not show that a contestant is warm.
 */
final class ContestWarmUp {

    private static final double MAX_GAIN = 1.05;
    private static final double MAX_COMPILING = 0.25;

    /** @param compiling the part of {@code duration} in which the JIT compiler was busy */
    record Step(double rate, Duration duration, Duration compiling) {

        double compilingShare() {
            return (double) compiling.toNanos() / duration.toNanos();
        }
    }

    private final Duration limit;
    private final List<Step> steps = new ArrayList<>();

    /** @param limit after which no further step starts */
    ContestWarmUp(Duration limit) {
        this.limit = limit;
    }

    /**
     * Blocks until the warm-up is over, and returns its {@linkplain #figures figures}.
     *
     * @param load puts the contestant under load for a few seconds, and returns its rate at full speed
     */
    ObjectNode run(ContestantProcess contestant, Callable<Double> load, Consumer<String> progress) throws Exception {
        do {
            Duration compiled = contestant.compilationTime();
            long start = System.nanoTime();
            double rate = load.call();
            var step = new Step(
                    rate,
                    Duration.ofNanos(System.nanoTime() - start),
                    contestant.compilationTime().minus(compiled));
            add(step);
            progress.accept(String.format(
                    Locale.ROOT,
                    "warm-up: %s %.0f/s, JIT compiler %.0f%% busy",
                    contestant.name(),
                    rate,
                    100 * step.compilingShare()));
        } while (!isOver());
        return figures();
    }

    void add(Step step) {
        steps.add(step);
    }

    boolean isOver() {
        return isSteady() || elapsed().compareTo(limit) >= 0;
    }

    private boolean isSteady() {
        int earlier = steps.size() - 2;
        return earlier > 0
                && best(steps.subList(earlier, steps.size())) <= MAX_GAIN * best(steps.subList(0, earlier))
                && steps.getLast().compilingShare() <= MAX_COMPILING;
    }

    private static double best(List<Step> steps) {
        return steps.stream().mapToDouble(Step::rate).max().orElseThrow();
    }

    private Duration elapsed() {
        return steps.stream().map(Step::duration).reduce(Duration.ZERO, Duration::plus);
    }

    ObjectNode figures() {
        var figures = JsonNodeFactory.instance
                .objectNode()
                .put("steady", isSteady())
                .put("seconds", elapsed().toSeconds())
                .put("compilingPercent", Math.round(100 * steps.getLast().compilingShare()));
        var rates = figures.putArray("rates");
        steps.forEach(step -> rates.add(Math.round(step.rate())));
        return figures;
    }

    /** Returns the report's line for a contestant's figures. */
    static String line(String contestant, JsonNode figures) {
        return "%s %s after %s s of warm-up: rates %s, JIT compiler %s%% busy at the end"
                .formatted(
                        contestant,
                        figures.path("steady").asBoolean() ? "was steady" : "had NOT settled",
                        figures.path("seconds"),
                        figures.path("rates"),
                        figures.path("compilingPercent"));
    }
}
