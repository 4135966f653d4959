package dev.warren.system.simulation;

import dev.warren.orders.saga.Deadlines;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Violation;
import dev.warren.system.simulation.Life.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Every way that a few orders can go: all orders of deliveries, calls and the customer's cancellation, with crashes and duplicates at
 * every place. A process finishes a message before it takes another, so what is enumerated is who is next. A state that was
 * reached before is not gone into again.
 */
final class SmallScope {

    /** @param complete false if there was more than the limit allowed to try */
    record Outcome(long worlds, long states, List<Violation> violations, boolean complete) {}

    private static final Deadlines DEADLINES = new Deadlines(Duration.ofSeconds(20), Duration.ofSeconds(40));

    private final Setting setting;
    private final int crashes;
    private final int duplicates;
    private final Coverage coverage = new Coverage();
    private final Set<Long> seen = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();

    SmallScope(int orders, int crashes, int duplicates) {
        this.setting = new Setting(1, orders, 1, Integer.MAX_VALUE / 8, 8, DEADLINES, Duration.ofMinutes(5));
        this.crashes = crashes;
        this.duplicates = duplicates;
    }

    /** @param limit of worlds to try */
    Outcome explore(long limit) {
        long worlds = 0;
        List<Integer> path = List.of();
        while (path != null && worlds < limit && violations.isEmpty()) {
            var script = new Script(path, crashes, duplicates);
            live(script);
            worlds++;
            path = script.next();
        }
        return new Outcome(worlds, seen.size(), violations, path == null);
    }

    private void live(Script script) {
        var world = new Shop(script, setting, new Parts(), coverage);
        script.begin();
        boolean known =
                world.liveCoarsely(() -> script.isBeyondPath() && !seen.add(world.state() * 31 + script.faults()));
        if (!known) {
            violations.addAll(Checker.check(new Witness(world).evidence()));
        }
    }

    /** Chance by enumeration: follows a path of choices, takes the first alternative from its end on, and remembers what else there was. */
    private static final class Script implements Chance {

        private static final Set<Fault> CRASHES = Set.of(
                Fault.CRASH_BEFORE_COMMIT,
                Fault.CRASH_AFTER_COMMIT,
                Fault.CRASH_AFTER_PUBLISH,
                Fault.CRASH_AFTER_CONFIRM,
                Fault.CRASH_BEFORE_CALL,
                Fault.CRASH_AFTER_CALL);

        private record Choice(int chosen, int of) {}

        private final List<Integer> path;
        private final List<Choice> choices = new ArrayList<>();
        private int crashes;
        private int duplicates;
        private boolean begun;
        private long faults;

        /**
         * @param crashes the most that may happen
         * @param duplicates likewise
         */
        Script(List<Integer> path, int crashes, int duplicates) {
            this.path = path;
            this.crashes = crashes;
            this.duplicates = duplicates;
        }

        /** The world is there: from now on its choices count. */
        void begin() {
            begun = true;
        }

        /** Whether the path is behind it, so that what happens now is new. */
        boolean isBeyondPath() {
            return choices.size() >= path.size();
        }

        /** What faults there were, and how many there may be. */
        long faults() {
            return faults;
        }

        /** The next path, or null if this was the last. */
        List<Integer> next() {
            for (int last = choices.size() - 1; last >= 0; last--) {
                Choice choice = choices.get(last);
                if (choice.chosen() + 1 < choice.of()) {
                    var next = new ArrayList<Integer>();
                    choices.subList(0, last).forEach(before -> next.add(before.chosen()));
                    next.add(choice.chosen() + 1);
                    return next;
                }
            }
            return null;
        }

        @Override
        public int below(int n) {
            if (!begun || n < 2) {
                return 0;
            }
            int chosen = isBeyondPath() ? 0 : path.get(choices.size());
            choices.add(new Choice(chosen, n));
            return chosen;
        }

        @Override
        public boolean happens(Fault fault) {
            boolean crash = CRASHES.contains(fault) && crashes > 0;
            boolean duplicate = fault == Fault.DUPLICATE && duplicates > 0;
            if (!begun || !crash && !duplicate || below(2) == 0) {
                return false;
            }
            crashes -= crash ? 1 : 0;
            duplicates -= duplicate ? 1 : 0;
            faults = faults * 31 + fault.ordinal() + 1;
            return true;
        }

        @Override
        public int millis(int most) {
            return 0;
        }

        @Override
        public void heal() {
            crashes = 0;
            duplicates = 0;
        }
    }
}
