package dev.warren.system.chaos;

import dev.warren.system.chaos.Kind.Target;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** When what goes wrong: a pure function of the seed. */
final class Schedule {
    private static final int JITTER_MILLIS = 1000;

    private Schedule() {}

    /** Faults one after the other, each with time to recover from it. Every kind comes before any comes again. */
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
            next = at.plus(planned.getLast().lasts()).plusSeconds(kind.repairSeconds);
        }
        return planned;
    }

    /** When the last fault is over and recovered from. */
    static Duration end(List<Planned> planned) {
        Planned last = planned.getLast();
        return last.at().plus(last.lasts()).plusSeconds(last.kind().repairSeconds);
    }

    /** What is measured is among the first ones, which a short run sees. */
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
        return Duration.ofMillis(random.nextLong(kind.leastSeconds * 1000L, kind.mostSeconds * 1000L + 1));
    }

    /**
     * A fault as the schedule has it.
     *
     * @param number from 1
     * @param at from the start of the load
     * @param lasts the time between injecting and reverting it, without the time that those steps take
     */
    record Planned(int number, Duration at, Kind kind, String target, Duration lasts) {

        /** Whether a mail may come twice because of it: the server took it, and its sender did not get to write that down. */
        boolean mayRepeatMails() {
            return kind.isForgetful()
                    && (target.contains("notification-service")
                            || List.of(Target.ALL, Target.DATABASE, Target.MAIL).contains(List.of(target)));
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%6.1f s  %-24s %-36s %4.1f s",
                    at.toMillis() / 1e3,
                    kind,
                    target,
                    lasts.toMillis() / 1e3);
        }
    }

    /**
     * What a run is to do. Immutable.
     *
     * @param warmUp how many come before everything else, so that what the services hold in the end can be compared; may be 0
     * @param calm how long the shop must be idle before each of the two consistency checks
     */
    record Plan(long seed, int orders, int warmUp, Duration lasts, List<Schedule.Planned> schedule, Duration calm) {

        /** @param atLeast how long orders are placed, or longer if the faults take longer */
        static Plan of(long seed, int orders, int warmUp, Duration atLeast, int faults, Kind.Menu menu, Duration calm) {
            var schedule = Schedule.of(seed, menu.kinds(), faults);
            Duration end = Schedule.end(schedule);
            return new Plan(seed, orders, warmUp, end.compareTo(atLeast) > 0 ? end : atLeast, schedule, calm);
        }

        double ordersPerSecond() {
            return (orders - warmUp) / (lasts.toMillis() / 1e3);
        }
    }
}
