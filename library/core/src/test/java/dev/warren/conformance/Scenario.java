package dev.warren.conformance;

import dev.warren.conformance.Application.Settings;
import dev.warren.conformance.Verdict.Kind;
import dev.warren.conformance.Workload.Round;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the workload in one combination: one round before the fault, one during it and one after it. */
final class Scenario {

    /** Work resumes within 60 seconds of a fault. The rest is for the round's own retries and for a slow machine. */
    private static final Duration RECOVERY = Duration.ofSeconds(90);

    private final Combination combination;
    private final DatabaseSetup database;
    private final BrokerSetup broker;
    private final Path folder;
    private final Checker checker;
    private final Faults faults;
    private Settings settings;
    private @Nullable Application application;

    private Scenario(Combination combination, DatabaseSetup database, BrokerSetup broker, Path folder, Path mail) {
        this.combination = combination;
        this.database = database;
        this.broker = broker;
        this.folder = folder;
        checker = new Checker(combination, database, broker, mail);
        faults = new Faults(database, broker);
        settings = new Settings(
                combination.toString(),
                database.applicationUrl,
                broker.applicationUri,
                broker.managementUri(),
                mail.toString(),
                true);
    }

    /** @throws AssertionError if Warren neither works, nor refuses, nor reports */
    static Verdict run(Combination combination, TestBroker server, Path folder) throws Exception {
        try (var database = new DatabaseSetup(combination);
                var broker = new BrokerSetup(combination, server)) {
            var scenario =
                    new Scenario(combination, database, broker, folder, Files.createFile(folder.resolve("mail")));
            try {
                return scenario.run();
            } finally {
                database.network.endSilence();
                broker.network.endSilence();
                scenario.stop();
            }
        }
    }

    private Verdict run() throws Exception {
        try {
            application = Application.start(settings);
        } catch (IllegalStateException | IllegalArgumentException refusal) {
            String words = String.valueOf(refusal.getMessage());
            if (checker.trueRefusal(settings.ordered())
                    .filter(it -> Pattern.compile(it).matcher(words).find())
                    .isEmpty()) {
                throw new AssertionError("refused without a true cause: " + words, refusal);
            }
            if (checker.trueRefusal(false).isPresent()) {
                return new Verdict(Kind.REFUSED, words);
            }
            // Otherwise a refusal would leave the other values of the combination untested.
            settings = settings.withoutOrder();
            return new Verdict(Kind.REFUSED, "(without ordered events: %s) %s".formatted(run(), words));
        }
        application.warren().awaitBroker(Await.LIMIT);
        publishAndAwait(Round.BEFORE_FAULT);
        causeFault();
        Instant faulted = Instant.now();
        Optional<String> loss = awaitEffects(Round.DURING_FAULT, RECOVERY);
        long seconds = Duration.between(faulted, Instant.now()).toSeconds();
        database.network.endSilence();
        broker.network.endSilence();
        publishAndAwait(Round.AFTER_FAULT);

        awaitNone(() -> checker.leftOver(loss.isPresent()));
        application.warren().awaitIdle(Await.LIMIT);
        awaitNone(() -> checker.wrongHealth(application.warren(), loss.isPresent()));
        // Unacknowledged messages show only when they have returned to their queue.
        stop();
        requireNone(checker.leftOver(loss.isPresent()));
        requireNone(checker.violations(settings.ordered()));
        Optional<String> report = loss.isPresent() ? loss : checker.reportedSize();
        return new Verdict(
                report.isPresent() ? Kind.REPORTED : Kind.WORKS, "after %s s %s".formatted(seconds, report.orElse("")));
    }

    private void causeFault() throws Exception {
        switch (combination.fault()) {
            case NO_FAULT -> publish(Round.DURING_FAULT);
            case SILENT_DATABASE -> faults.silenceDatabase(application.warren());
            case SILENT_BROKER -> faults.silenceBroker(application);
            case DATABASE_OUTAGE -> faults.interruptDatabase(application.warren());
            case KILL_9 -> {
                stop();
                faults.kill(settings, folder);
                application = Application.start(settings);
            }
        }
    }

    private void publish(Round round) throws Exception {
        application.publish(round);
        faults.importOrders(round);
    }

    private void publishAndAwait(Round round) throws Exception {
        publish(round);
        awaitEffects(round, Await.LIMIT);
    }

    /** Waits for all effects of the round, or returns the report that explains why some will never happen. */
    private Optional<String> awaitEffects(Round round, Duration limit) throws Exception {
        Instant end = Instant.now().plus(limit);
        int idleChecks = 0;
        for (List<String> missing; !(missing = checker.missing(round)).isEmpty(); Thread.sleep(500)) {
            Optional<String> report = checker.reportedLoss(application.warren(), round);
            idleChecks = report.isPresent() && isHealthyAndIdle() ? idleChecks + 1 : 0;
            if (idleChecks == 20) {
                return Optional.of(report.orElseThrow() + " " + missing);
            }
            if (Instant.now().isAfter(end)) {
                var findings = new ArrayList<>(missing);
                findings.addFirst(round + " is unfinished after " + limit.toSeconds() + " s");
                findings.addAll(checker.leftOver(false));
                findings.addAll(checker.violations(settings.ordered()));
                requireNone(findings);
            }
        }
        return Optional.empty();
    }

    private boolean isHealthyAndIdle() throws Exception {
        return checker.wrongHealth(application.warren(), true).isEmpty()
                && checker.leftOver(true).isEmpty();
    }

    private void awaitNone(Callable<List<String>> findings) throws Exception {
        Instant end = Instant.now().plus(Await.LIMIT);
        while (!findings.call().isEmpty() && Instant.now().isBefore(end)) {
            Thread.sleep(500);
        }
        requireNone(findings.call());
    }

    private void requireNone(List<String> findings) {
        if (!findings.isEmpty()) {
            var health = new TreeMap<>(
                    application == null ? Map.of() : application.warren().health());
            health.remove("handlers");
            throw new AssertionError(String.join("; ", findings) + "; health: " + health);
        }
    }

    private void stop() throws Exception {
        try (Application running = application) {
            application = null;
        }
    }
}
