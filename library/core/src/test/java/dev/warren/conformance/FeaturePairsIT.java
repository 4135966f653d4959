package dev.warren.conformance;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.warren.conformance.Decision.CannotMeet;
import dev.warren.conformance.Decision.RefusedAction;
import dev.warren.conformance.Decision.RefusedAtStartup;
import dev.warren.conformance.Decision.Works;
import dev.warren.conformance.Decision.WorksWithout;
import dev.warren.fixtures.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Where two features meet, both act, and every committed event takes effect once or is visible to an operator.
 *
 * <p>By default, the test runs a fixed list that exercises every pair. {@code -Dwarren.long=true} groups the pairs by a
 * new seed, and {@code -Dwarren.seed} by the given one. {@code -Dwarren.only} selects the runs whose name contains a
 * regular expression, and {@code -Dwarren.features} runs the given sets, separated by semicolons.
 */
@Tag("slow")
@Order(1)
@ResourceLock("heavy load")
class FeaturePairsIT {

    private static final long SEED = TestSeed.of(FeaturePairsIT.class);

    /** Otherwise the test runs the fixed list of CI. */
    private static final boolean USES_SEED = Boolean.getBoolean("warren.long") || Long.getLong("warren.seed") != null;

    private static final String TITLE = USES_SEED ? "Feature pairs with -Dwarren.seed=" + SEED : "Feature pairs of CI";

    private final Map<FeatureSet, Future<Duration>> results = new LinkedHashMap<>();

    /** More runs at once would starve the JVMs that other tests start. */
    private final ExecutorService threads = Executors.newFixedThreadPool(
            Integer.getInteger("warren.parallel", 4),
            Thread.ofPlatform().daemon().name("features-", 1).factory());

    @TestFactory
    Stream<DynamicTest> every_pair_of_features_that_can_meet_works(@TempDir Path folder) throws IOException {
        Path mail = Files.createFile(folder.resolve("mail"));
        System.out.println(TITLE);
        for (FeatureSet features : runs()) {
            results.put(features, threads.submit(() -> {
                long began = System.nanoTime();
                FeatureScenario.run(features, mail);
                return Duration.ofNanos(System.nanoTime() - began);
            }));
        }
        return results.entrySet().stream()
                .map(it ->
                        dynamicTest(it.getKey().toString(), () -> it.getValue().get(15, TimeUnit.MINUTES)));
    }

    private static List<FeatureSet> runs() throws IOException {
        String given = System.getProperty("warren.features");
        if (given != null) {
            return Stream.of(given.split(";")).map(FeatureSet::parse).toList();
        }
        var only = Pattern.compile(System.getProperty("warren.only", "")).asPredicate();
        return (USES_SEED ? FeatureRuns.all(SEED) : FeatureRuns.ofCi())
                .stream().filter(it -> only.test(it.toString())).toList();
    }

    @AfterEach
    void printResults() {
        threads.shutdownNow();
        var table = new StringBuilder(TITLE + "\n");
        results.forEach((features, result) -> table.append("%s %s%n"
                .formatted(
                        features,
                        switch (result.state()) {
                            case SUCCESS -> "WORKS in " + result.resultNow().toSeconds() + " s";
                            case FAILED ->
                                "FAILED " + result.exceptionNow().toString().replaceAll("\\s+", " ");
                            case RUNNING, CANCELLED -> "FAILED did not end";
                        })));
        long passed = results.entrySet().stream()
                .filter(it -> it.getValue().state() == Future.State.SUCCESS)
                .flatMap(it -> it.getKey().exercised().stream())
                .distinct()
                .count();
        var counts = Pair.all().stream()
                .collect(Collectors.groupingBy(it -> kind(Decisions.get(it)), TreeMap::new, Collectors.counting()));
        System.out.println(table.append("%s features have %s pairs: %s. Covered: %s of %s runnable pairs, in %s runs"
                .formatted(
                        Feature.values().length,
                        Pair.all().size(),
                        counts,
                        passed,
                        FeatureRuns.needingARun().size(),
                        results.size())));
    }

    private static String kind(Decision decision) {
        return switch (decision) {
            case Works works -> "work";
            case WorksWithout works -> "work with a limit";
            case RefusedAtStartup refused -> "refused at startup";
            case RefusedAction refused -> "refused to the operator";
            case CannotMeet apart -> "cannot meet";
        };
    }
}
