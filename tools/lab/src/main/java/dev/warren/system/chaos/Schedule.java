package dev.warren.system.chaos;

import static dev.warren.system.chaos.runner.FaultRunner.seconds;

import dev.warren.system.chaos.Kind.Target;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Chooses random faults of the shop and their times, as a pure function of the seed. */
final class Schedule {
    private static final int JITTER_MILLIS = 1000;

    /** One for each connection to the mail server. */
    private static final int MAILS_IN_FLIGHT = 8;

    /** A service that starts with a backlog may send emails faster than it records them. */
    private static final int MAILS_IN_FLIGHT_AFTER_START = 64;

    private Schedule() {}

    /** Returns faults in sequence, each with time to recover from it. No kind is repeated before all have occurred. */
    static List<Planned> of(long seed, List<Kind> kinds, int count) {
        var random = new Random(seed);
        Deque<Kind> deck = new ArrayDeque<>();
        var planned = new ArrayList<Planned>();
        Duration next = Duration.ZERO;
        while (planned.size() < count) {
            if (deck.isEmpty()) {
                deck.addAll(shuffled(kinds, count, random));
            }
            Kind kind = deck.pop();
            String target = kind.targets.get(random.nextInt(kind.targets.size()));
            Duration at = next.plusMillis(random.nextInt(JITTER_MILLIS));
            planned.add(new Planned(planned.size() + 1, at, kind, target, lasting(kind, random)));
            next = at.plus(planned.getLast().lasts()).plusSeconds(kind.recoverySeconds);
        }
        return planned;
    }

    /** Returns when the shop should have recovered from the last fault. */
    static Duration end(List<Planned> planned) {
        Planned last = planned.getLast();
        return last.at().plus(last.lasts()).plusSeconds(last.kind().recoverySeconds);
    }

    /** Puts the kinds with a recovery target among the first ones, so that a short run has them too. */
    private static List<Kind> shuffled(List<Kind> kinds, int count, Random random) {
        var all = new ArrayList<>(kinds);
        Collections.shuffle(all, random);
        var measured = Kind.MEASURED.stream().filter(kinds::contains).toList();
        all.removeAll(measured);
        all.addAll(0, measured);
        Collections.shuffle(all.subList(0, Math.min(count, all.size())), random);
        return all;
    }

    private static Duration lasting(Kind kind, Random random) {
        return Duration.ofMillis(random.nextLong(kind.minSeconds * 1000L, kind.maxSeconds * 1000L + 1));
    }

    /**
     * An entry of the schedule.
     *
     * @param number from 1
     * @param at from the start of the load
     * @param lasts the time between injecting and reverting it, without the time that those steps take
     */
    record Planned(int number, Duration at, Kind kind, String target, Duration lasts) {

        /** Returns how many accepted emails notification-service may fail to record because of it, and send again. */
        int maxRepeatedMails() {
            boolean hitsSender = target.contains("notification-service")
                    || List.of(Target.ALL, Target.DATABASE, Target.MAIL).contains(List.of(target));
            if (!hitsSender || !kind.interruptsSender()) {
                return 0;
            }
            return kind == Kind.CRASH ? MAILS_IN_FLIGHT_AFTER_START : MAILS_IN_FLIGHT;
        }

        @Override
        public String toString() {
            String timing = " at %s for %s".formatted(seconds(at), seconds(lasts));
            return kind + " " + target + (kind == Kind.CRASH ? "" : timing);
        }
    }
}
