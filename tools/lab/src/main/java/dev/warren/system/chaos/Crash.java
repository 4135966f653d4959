package dev.warren.system.chaos;

import dev.warren.internal.support.FailPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * A planned crash: the service halts when it reaches the fail point for the n-th time after its start.
 *
 * @param nth from 1
 */
record Crash(String service, FailPoint point, int nth) {

    private static final List<String> SERVICES =
            List.of("order-service", "user-service", "payment-service", "notification-service");

    /** Reads the result of {@link #toString}. */
    static Crash parse(String text) {
        String[] parts = text.split("[/:]", -1);
        return new Crash(parts[0], FailPoint.valueOf(parts[1]), Integer.parseInt(parts[2]));
    }

    /**
     * Returns one sequence of crashes for each service, as a pure function of the arguments. The crashes at a fail point
     * are spread over the services that reach it, and all services crash about equally often.
     *
     * @param times the number of crashes at each fail point
     */
    static List<List<Crash>> schedule(int times, long seed) {
        var random = new Random(seed);
        Map<String, List<Crash>> crashes = new LinkedHashMap<>();
        List<FailPoint> rarestFirst = Arrays.stream(FailPoint.ofDeciders())
                .sorted(Comparator.comparingInt(point -> servicesWith(point).size()))
                .toList();
        for (FailPoint point : rarestFirst) {
            for (int i = 0; i < times; i++) {
                String service = Collections.min(servicesWith(point), leastCrashed(point, crashes));
                crashes.computeIfAbsent(service, _ -> new ArrayList<>())
                        .add(new Crash(service, point, 1 + random.nextInt(maxHits(point))));
            }
        }
        crashes.values().forEach(sequence -> Collections.shuffle(sequence, random));
        return List.copyOf(crashes.values());
    }

    /** Returns the services that reach the fail point during a run. */
    static List<String> servicesWith(FailPoint point) {
        return switch (point) {
            case BEFORE_COMMIT, AFTER_COMMIT, AFTER_PUBLISH, AFTER_CONFIRM -> SERVICES;
            // user-service has no deadlines, and those of notification-service pass only if the mail server fails.
            case BEFORE_DEADLINE_COMMIT, AFTER_DEADLINE_COMMIT -> List.of("order-service", "payment-service");
            case BEFORE_EFFECT, EFFECT_UNANSWERED, AFTER_EFFECT -> List.of("payment-service", "notification-service");
            case BEFORE_CALLERS_COMMIT, AFTER_CALLERS_COMMIT, BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT ->
                List.of();
        };
    }

    /** High enough that some work is done first, and low enough to be reached within seconds. */
    private static int maxHits(FailPoint point) {
        return switch (point) {
            case BEFORE_COMMIT, AFTER_COMMIT -> 20;
            case AFTER_PUBLISH, AFTER_CONFIRM -> 15;
            case BEFORE_DEADLINE_COMMIT, AFTER_DEADLINE_COMMIT -> 2;
            case BEFORE_EFFECT, EFFECT_UNANSWERED, AFTER_EFFECT -> 5;
            case BEFORE_CALLERS_COMMIT, AFTER_CALLERS_COMMIT, BEFORE_HANDLERS_COMMIT, AFTER_HANDLERS_COMMIT ->
                throw new IllegalArgumentException("No decider reaches the fail point " + point);
        };
    }

    /** Prefers a service that has not crashed at this point yet, and then the one with the fewest crashes. */
    private static Comparator<String> leastCrashed(FailPoint point, Map<String, List<Crash>> crashes) {
        return Comparator.<String, Boolean>comparing(service ->
                        crashes.getOrDefault(service, List.of()).stream().anyMatch(crash -> crash.point() == point))
                .thenComparing(
                        service -> crashes.getOrDefault(service, List.of()).size());
    }

    @Override
    public String toString() {
        return "%s/%s:%s".formatted(service, point, nth);
    }
}
