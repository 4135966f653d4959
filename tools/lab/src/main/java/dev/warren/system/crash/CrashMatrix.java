package dev.warren.system.crash;

import dev.warren.fixtures.Together;
import dev.warren.internal.support.FailPoint;
import dev.warren.local.Await;
import dev.warren.system.check.Checker;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.crash.CrashMatrix.CrashPlan.Crash;
import dev.warren.system.load.Cart;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Customers.Wish;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Crashes the services of an isolated shop under load, waits until it is idle, and checks its consistency twice. */
final class CrashMatrix {

    private static final Duration PAYMENT_DEADLINE = Duration.ofSeconds(4);
    private static final Duration CREDIT_DEADLINE = Duration.ofSeconds(30);

    /** Settings under which deadlines pass within a run. */
    static final Map<String, String> ENVIRONMENT = Map.of(
            "ORDERS_PAYMENT_DEADLINE", PAYMENT_DEADLINE.toMillis() + "ms",
            "ORDERS_CREDIT_DEADLINE", CREDIT_DEADLINE.toMillis() + "ms");

    private static final Limits LIMITS =
            Limits.DEFAULT.ofOneRelease(Duration.ZERO).withDeadlines(CREDIT_DEADLINE, PAYMENT_DEADLINE);

    /** As many as notification-service has under way at a time: each crash may find all of them accepted and not recorded. */
    private static final int MAILS_AT_A_TIME = 64;

    private static final Duration REST = Duration.ofMinutes(3);

    /** Counted from the latest start of any service, because a service gets no work while those before it restart. */
    private static final Duration REACHED_WITHIN = Duration.ofMinutes(3);

    /** The limit for one crash, however often the other services restart. */
    private static final Duration MAX_CRASH_WAIT = Duration.ofHours(1);

    private static final int HALTED = 137;

    private static final String USER_SERVICE = "user-service";
    private static final int USERS = 20;
    private static final Duration PACE = Duration.ofMillis(100);

    /** So many at a time: while the service is down they would pile up, and all of them keep asking. */
    private static final int INSIDE = 16;

    /** A service with a backlog may crash at several starts in a row before it answers a request. */
    private static final Duration RETRY_LIMIT = Duration.ofHours(1);

    private static final Duration LAST_ANSWER = Duration.ofMinutes(3);

    /** One in seven payments is slower than the order waits, and some are answered only when asked again: both make deadlines pass. */
    private static final List<String> METHODS = List.of(
            "pm_card_visa",
            "pm_card_visa",
            "pm_card_flaky",
            "pm_card_visa",
            "pm_card_slow",
            "pm_card_lost_reply",
            "pm_card_declined");

    private final int times;
    private final long seed;
    private final Duration interval;
    private volatile Instant latestStart = Instant.EPOCH;

    /** @param interval how long the system must be quiet before a check */
    CrashMatrix(int times, long seed, Duration interval) {
        this.times = times;
        this.seed = seed;
        this.interval = interval;
    }

    /**
     * What became of a crash.
     *
     * @param failure null if it happened as planned
     */
    record Outcome(Crash crash, @Nullable String failure) {}

    /**
     * What came of it.
     *
     * @param violations whatever is wrong, in words: a crash that did not come, a customer without an answer, a broken invariant
     */
    record Result(List<Outcome> outcomes, List<String> violations, long seed) {

        long hits(FailPoint point) {
            return outcomes.stream()
                    .filter(it -> it.crash().point() == point && it.failure() == null)
                    .count();
        }

        long crashes() {
            return outcomes.stream().filter(it -> it.failure() == null).count();
        }
    }

    int crashes() {
        return times * FailPoint.ofDeciders().length;
    }

    /**
     * Blocks for minutes. The rig's services must not run yet; they do afterwards.
     *
     * @param history where to write down what the clients see; must not be there
     */
    Result run(Rig rig, Path history, Consumer<Crash> progress) throws IOException {
        List<Outcome> outcomes;
        Instant begun = Instant.now();
        var violations = new LinkedHashSet<String>();
        try (var written = ClientHistory.create(history)) {
            rig.service(USER_SERVICE).launch();
            rig.service(USER_SERVICE).awaitReady();
            var users = Customers.register(rig.edge(USER_SERVICE), USERS, 0);
            rig.service(USER_SERVICE).stop();
            var random = new Random(seed);
            var customers = new Customers(rig.edge("order-service"), written, users, n -> wish(n, random), RETRY_LIMIT);
            var isOpen = new AtomicBoolean(true);
            var shopping = CompletableFuture.runAsync(
                    () -> customers.shop(1, n -> isOpen.get(), PACE, INSIDE), Thread::startVirtualThread);
            outcomes = crash(rig, CrashPlan.of(times, seed), progress);
            rig.awaitReady();
            isOpen.set(false);
            if (!Await.until(LAST_ANSWER, shopping::isDone)) {
                violations.add("Some simulated customers received no response within " + LAST_ANSWER);
            }
            violations.addAll(customers.refused());
        }
        outcomes.stream()
                .filter(it -> it.failure() != null)
                .forEach(it -> violations.add(it.crash() + ": " + it.failure()));
        var collector = new Collector(
                rig.live(),
                LIMITS.withOutages(Duration.between(begun, Instant.now())),
                Interference.NONE.withMailWindows(mailWindows(outcomes)));
        for (int i = 0; i < 2; i++) {
            check(rig, history, collector).forEach(violation -> violations.add(violation.toString()));
        }
        return new Result(outcomes, List.copyOf(violations), seed);
    }

    /** One in ten thinks better of it at once. */
    private static Wish wish(int n, Random random) {
        long cancel = random.nextInt(10) == 0 ? 0 : -1;
        return new Wish(n % USERS, Cart.plain(n, 1 + n % 3), METHODS.get(n % METHODS.size()), cancel);
    }

    /** The services of the plan must not be running. Each is launched again after its last crash. */
    List<Outcome> crash(Rig rig, Map<String, List<Crash>> plan, Consumer<Crash> progress) {
        var outcomes = Collections.synchronizedList(new ArrayList<Outcome>());
        Together.run(plan.entrySet().stream()
                .map(it -> () -> outcomes.addAll(suffer(rig.service(it.getKey()), it.getValue(), progress))));
        return outcomes;
    }

    private static int mailWindows(List<Outcome> outcomes) {
        long crashes = outcomes.stream()
                .filter(it -> it.crash().service().equals("notification-service"))
                .count();
        return Math.toIntExact(crashes * MAILS_AT_A_TIME);
    }

    private List<Violation> check(Rig rig, Path history, Collector collector) throws IOException {
        var violations = new ArrayList<>(new Quiescence(rig.live(), interval).await(REST));
        var evidence = collector.collect(Optional.of(ClientHistory.read(history)), Optional.empty());
        violations.addAll(Checker.check(evidence));
        return violations;
    }

    /** Starts a service once for each planned crash, and then once more, because the other services need it. */
    private List<Outcome> suffer(ServiceProcess service, List<Crash> crashes, Consumer<Crash> progress) {
        var outcomes = new ArrayList<Outcome>();
        for (Crash crash : crashes) {
            launch(service, Extras.flags(crash.flag()));
            outcomes.add(new Outcome(crash, failure(service)));
            progress.accept(crash);
        }
        launch(service, Extras.NONE);
        return outcomes;
    }

    private void launch(ServiceProcess service, Extras extras) {
        latestStart = Instant.now();
        service.launch(extras);
    }

    private @Nullable String failure(ServiceProcess service) {
        Await.until(
                MAX_CRASH_WAIT, () -> !service.isAlive() || Instant.now().isAfter(latestStart.plus(REACHED_WITHIN)));
        if (service.isAlive()) {
            service.kill();
            return "the fail point was not reached within %s s of the latest start of a service"
                    .formatted(REACHED_WITHIN.toSeconds());
        }
        int code = service.awaitExit(Duration.ZERO);
        return code == HALTED ? null : "the process exited with code %s instead of %s".formatted(code, HALTED);
    }

    /** Which service crashes where, and in which order: a pure function of how often and of the seed. */
    static final class CrashPlan {

        private static final List<String> SERVICES =
                List.of("order-service", "user-service", "payment-service", "notification-service");

        private CrashPlan() {}

        /** The services that can reach a point in this matrix. */
        static List<String> placesOf(FailPoint point) {
            return switch (point) {
                case BEFORE_COMMIT, AFTER_COMMIT, AFTER_PUBLISH, AFTER_CONFIRM -> SERVICES;
                // user-service has no deadlines, and notification-service none that pass while the mail server is well.
                case BEFORE_DEADLINE_COMMIT, AFTER_DEADLINE_COMMIT -> List.of("order-service", "payment-service");
                case BEFORE_EFFECT, EFFECT_UNANSWERED, AFTER_EFFECT ->
                    List.of("payment-service", "notification-service");
                case BEFORE_CALLERS_COMMIT, AFTER_CALLERS_COMMIT, BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT ->
                    List.of();
            };
        }

        /** Late enough for some work to be done before, and early enough to be reached within seconds. */
        private static int latest(FailPoint point) {
            return switch (point) {
                case BEFORE_COMMIT, AFTER_COMMIT -> 20;
                case AFTER_PUBLISH, AFTER_CONFIRM -> 15;
                case BEFORE_DEADLINE_COMMIT, AFTER_DEADLINE_COMMIT -> 2;
                case BEFORE_EFFECT, EFFECT_UNANSWERED, AFTER_EFFECT -> 5;
                case BEFORE_CALLERS_COMMIT, AFTER_CALLERS_COMMIT, BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT ->
                    throw new IllegalArgumentException("No decider reaches the fail point " + point);
            };
        }

        /**
         * Every point the same number of times, in every service that has it if that is often enough, and the services about evenly.
         *
         * @return the crashes of each service, in their order
         */
        static Map<String, List<Crash>> of(int times, long seed) {
            var random = new Random(seed);
            Map<String, List<Crash>> crashes = new LinkedHashMap<>();
            List<FailPoint> fewestPlacesFirst = Arrays.stream(FailPoint.ofDeciders())
                    .sorted(Comparator.comparingInt(point -> placesOf(point).size()))
                    .toList();
            for (FailPoint point : fewestPlacesFirst) {
                for (int i = 0; i < times; i++) {
                    String service = Collections.min(placesOf(point), fewest(point, crashes));
                    crashes.computeIfAbsent(service, it -> new ArrayList<>())
                            .add(new Crash(service, point, 1 + random.nextInt(latest(point))));
                }
            }
            crashes.values().forEach(list -> Collections.shuffle(list, random));
            return crashes;
        }

        /** A service that has not crashed there yet, then the one with the fewest crashes. */
        private static Comparator<String> fewest(FailPoint point, Map<String, List<Crash>> crashes) {
            return Comparator.<String, Boolean>comparing(service ->
                            crashes.getOrDefault(service, List.of()).stream().anyMatch(crash -> crash.point() == point))
                    .thenComparing(
                            service -> crashes.getOrDefault(service, List.of()).size());
        }

        /**
         * A crash to come: the service halts when it reaches the point for the n-th time after its start.
         *
         * @param nth from 1
         */
        record Crash(String service, FailPoint point, int nth) {

            String flag() {
                return "-Dwarren.fail-point=" + point + ":" + nth;
            }

            @Override
            public String toString() {
                return "%s at %s:%s".formatted(service, point, nth);
            }
        }
    }
}
