package dev.warren.conformance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.warren.conformance.Verdict.Kind;
import dev.warren.fixtures.TestSeed;
import dev.warren.local.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.opentest4j.TestAbortedException;

/**
 * Warren works, refuses to start with the true cause, or reports the problem, in every environment.
 *
 * <p>By default, the test runs a sample that contains every value. {@code -Dwarren.long=true} runs every pair of values
 * with a new seed, which {@code -Dwarren.seed} overrides. {@code -Dwarren.only} selects the combinations whose name
 * contains a regular expression, and {@code -Dwarren.combinations} runs the given ones, separated by semicolons.
 */
@Tag("slow")
@Order(1)
@ResourceLock("heavy load")
class ConformanceIT {

    private static final long SEED = TestSeed.of(ConformanceIT.class);
    private static final int AT_ONCE = Integer.getInteger("warren.parallel", 18);

    /** These faults need three or more values together, so pairs alone would not meet them on every seed. */
    private static final List<String> ALWAYS = List.of(
            "CATCH_ALL_POLICY, IMPORTED, NO_FAULT",
            "CATCH_ALL_POLICY, RELEASED, NO_FAULT, RABBITMQ_3_10",
            "DELIVERY_LIMIT, DATABASE_OUTAGE",
            "SILENT_DATABASE");

    private final Map<Combination, Future<Verdict>> verdicts = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(
            AT_ONCE, Thread.ofPlatform().daemon().name("combination-", 1).factory());

    private Path folder;
    private Brokers brokers;

    @TestFactory
    Stream<DynamicTest> every_combination_works_or_is_refused_or_is_reported(@TempDir Path temporary) {
        folder = temporary;
        brokers = new Brokers(folder);
        combinations().forEach(it -> verdicts.put(it, threads.submit(() -> run(it))));
        return verdicts.entrySet().stream()
                .map(it -> dynamicTest(it.getKey().toString(), () -> {
                    Verdict verdict = it.getValue().get(15, TimeUnit.MINUTES);
                    assumeTrue(verdict.kind() != Kind.LEFT_OUT, verdict.details());
                }));
    }

    private static List<Combination> combinations() {
        String given = System.getProperty("warren.combinations");
        if (given != null) {
            return Stream.of(given.split(";")).map(Combination::parse).toList();
        }
        var rows = Pairwise.rows(Combination.DIMENSIONS, SEED);
        var chosen = Boolean.getBoolean("warren.long") ? rows : Pairwise.sample(rows);
        var only = Pattern.compile(System.getProperty("warren.only", "")).asPredicate();
        return Stream.concat(
                        ALWAYS.stream().map(Combination::parse), chosen.stream().map(Combination::of))
                .distinct()
                .filter(it -> only.test(it.toString()))
                // The quickest come last, so that no slow one is left alone at the end.
                .sorted(Comparator.comparing(it -> it.fault() == Combination.Fault.NO_FAULT))
                .toList();
    }

    private Verdict run(Combination combination) throws Exception {
        Optional<TestBroker> broker = brokers.of(combination);
        if (broker.isEmpty()) {
            return new Verdict(Kind.LEFT_OUT, "because it needs a local RabbitMQ installation");
        }
        try {
            return Scenario.run(combination, broker.get(), Files.createTempDirectory(folder, "combination"));
        } catch (TestAbortedException missingProgram) {
            return new Verdict(Kind.LEFT_OUT, "because it " + missingProgram.getMessage());
        }
    }

    @AfterEach
    void printVerdicts() {
        threads.shutdownNow();
        brokers.close();
        var table = new StringBuilder("Conformance with -Dwarren.seed=" + SEED + "\n");
        verdicts.forEach((combination, verdict) -> table.append("%-125s %s%n"
                .formatted(
                        combination,
                        switch (verdict.state()) {
                            case SUCCESS -> verdict.resultNow();
                            case FAILED ->
                                new Verdict(
                                        Kind.FAILED,
                                        verdict.exceptionNow().toString().replaceAll("\\s+", " "));
                            case RUNNING, CANCELLED -> new Verdict(Kind.FAILED, "did not end");
                        })));
        if (!Brokers.hasBothVersions()) {
            table.append("LEFT OUT: a second RabbitMQ version. All combinations ran on ")
                    .append(TestBroker.get().admin().version());
        }
        System.out.println(table);
    }
}
