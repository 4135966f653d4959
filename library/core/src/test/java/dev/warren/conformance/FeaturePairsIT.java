package dev.warren.conformance;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.warren.conformance.Decision.CannotMeet;
import dev.warren.conformance.Decision.RefusedAction;
import dev.warren.conformance.Decision.RefusedAtStartup;
import dev.warren.conformance.Decision.Works;
import dev.warren.conformance.Decision.WorksWithout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where two features meet, every committed event takes effect once, or is visible to an operator.
 *
 * <p>By default, the test runs a sample in which every feature acts. {@code -Dwarren.long=true} runs every pair, and
 * {@code -Dwarren.seed} groups the pairs differently. {@code -Dwarren.only} selects the runs whose name contains a regular
 * expression, and {@code -Dwarren.features} runs the given sets, separated by semicolons.
 */
@Tag("slow")
class FeaturePairsIT {

    private static final long SEED = Long.getLong("warren.seed", 1);

    private final Map<FeatureSet, Future<?>> results = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(
            Integer.getInteger("warren.parallel", 5),
            Thread.ofPlatform().daemon().name("features-", 1).factory());

    @TestFactory
    Stream<DynamicTest> every_pair_of_features_that_can_meet_works(@TempDir Path folder) throws IOException {
        Path mail = Files.createFile(folder.resolve("mail"));
        System.out.println("Feature pairs with -Dwarren.seed=" + SEED);
        for (FeatureSet features : runs()) {
            results.put(features, threads.submit(() -> {
                FeatureScenario.run(features, mail);
                return features;
            }));
        }
        return results.entrySet().stream()
                .map(it ->
                        dynamicTest(it.getKey().toString(), () -> it.getValue().get(15, TimeUnit.MINUTES)));
    }

    private static List<FeatureSet> runs() {
        String given = System.getProperty("warren.features");
        if (given != null) {
            return Stream.of(given.split(";")).map(FeatureSet::parse).toList();
        }
        List<FeatureSet> all = FeatureRuns.all(SEED);
        var only = Pattern.compile(System.getProperty("warren.only", "")).asPredicate();
        return (Boolean.getBoolean("warren.long") ? all : FeatureRuns.sample(all))
                .stream().filter(it -> only.test(it.toString())).toList();
    }

    @AfterEach
    void printResults() {
        threads.shutdownNow();
        var table = new StringBuilder("Feature pairs with -Dwarren.seed=" + SEED + "\n");
        results.forEach((features, result) -> table.append("%s %s%n"
                .formatted(
                        features,
                        switch (result.state()) {
                            case SUCCESS -> "WORKS";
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
        System.out.println(table.append("%s features have %s pairs: %s. Of the %s that need a run, %s passed in %s runs"
                .formatted(
                        Feature.values().length,
                        Pair.all().size(),
                        counts,
                        FeatureRuns.needingARun().size(),
                        passed,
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
