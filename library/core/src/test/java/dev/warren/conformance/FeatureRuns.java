package dev.warren.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.conformance.Decision.CannotMeet;
import dev.warren.conformance.Decision.RefusedAtStartup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Groups the features into runs that together exercise every pair. It builds a covering array greedily, because the
 * orthogonal one of {@link Pairwise} cannot leave out refused pairs.
 */
final class FeatureRuns {

    static final String CI_RUNS = "feature-runs.txt";

    private final Random random;
    private final Set<Pair> untested;

    private FeatureRuns(long seed) {
        random = new Random(seed);
        untested = new LinkedHashSet<>(shuffled(needingARun()));
    }

    static List<Pair> needingARun() {
        return Pair.all().stream()
                .filter(it ->
                        !(Decisions.get(it) instanceof RefusedAtStartup || Decisions.get(it) instanceof CannotMeet))
                .toList();
    }

    /** Returns runs that together exercise every pair. */
    static List<FeatureSet> all(long seed) {
        var planner = new FeatureRuns(seed);
        var runs = new ArrayList<FeatureSet>();
        while (!planner.untested.isEmpty()) {
            runs.add(planner.next());
        }
        return runs;
    }

    /** Returns the runs of CI, which also exercise every pair, but are fewer than {@link #all} finds. */
    static List<FeatureSet> ofCi() throws IOException {
        try (var file = FeatureRuns.class.getResourceAsStream(CI_RUNS)) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(it -> !it.isBlank() && !it.startsWith("#"))
                    .map(FeatureSet::parse)
                    .toList();
        }
    }

    private FeatureSet next() {
        Pair pair = untested.iterator().next();
        FeatureSet run = completed(FeatureSet.of(pair.first(), pair.second()), pair)
                .orElseThrow(() -> new IllegalStateException("No run can exercise " + pair + ". Correct its decision"));
        for (Feature feature : shuffled(List.of(Feature.values()))) {
            long before = gain(run);
            run = completed(run.with(feature), pair)
                    .filter(it -> gain(it) > before)
                    .orElse(run);
        }
        run.exercised().forEach(untested::remove);
        return run;
    }

    /** Adds what the features need, unless the pair would no longer be exercised. */
    private Optional<FeatureSet> completed(FeatureSet run, Pair pair) {
        if (!run.isCompatible()) {
            return Optional.empty();
        }
        if (run.lacks().isEmpty()) {
            return Optional.of(run).filter(it -> it.exercised().contains(pair));
        }
        return shuffled(run.lacks().orElseThrow()).stream()
                .flatMap(it -> completed(run.with(it), pair).stream())
                .findFirst();
    }

    private long gain(FeatureSet run) {
        return run.exercised().stream().filter(untested::contains).count();
    }

    private <T> List<T> shuffled(Collection<T> values) {
        var list = new ArrayList<>(values);
        Collections.shuffle(list, random);
        return list;
    }
}
