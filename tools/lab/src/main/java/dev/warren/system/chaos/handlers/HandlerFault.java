package dev.warren.system.chaos.handlers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * One step of the schedule.
 *
 * @param instance 0 or 1; matters only for a fault that ends or freezes a process
 * @param hits how often a fail point is reached until it halts the process
 * @param pause undisturbed work before a fault that is not a halt
 * @param endsGroup whether no halt follows, so that an instance that it ends starts normally
 */
public record HandlerFault(Kind kind, int instance, int hits, Duration pause, boolean endsGroup) {

    /** The halts are named as their fail points. */
    enum Kind {
        KILL,
        STOP,
        BEFORE_HANDLERS_COMMIT,
        AFTER_HANDLERS_COMMIT,
        AFTER_PUBLISH,
        AFTER_CONFIRM,
        CLOSE_CONNECTIONS,
        DUPLICATES,
        FAIL_OVER,
        FREEZE,
        EMPTY_BROKER,
        DELETED_QUEUES,
        RESTORED_CONSUMER,
        LAGGING_STANDBY
    }

    private static final List<Kind> ONCE = List.of(
            Kind.FAIL_OVER,
            Kind.FREEZE,
            Kind.EMPTY_BROKER,
            Kind.DELETED_QUEUES,
            Kind.RESTORED_CONSUMER,
            Kind.LAGGING_STANDBY);

    private static final List<Kind> HALTS =
            List.of(Kind.BEFORE_HANDLERS_COMMIT, Kind.AFTER_HANDLERS_COMMIT, Kind.AFTER_PUBLISH, Kind.AFTER_CONFIRM);

    /**
     * Returns each slow kind once, and every other kind once for each round. A fail point is set when a process starts,
     * so a halt always follows another fault that ends the same instance.
     */
    static List<HandlerFault> schedule(long seed, int rounds) {
        var random = new Random(seed);
        var groups = new ArrayList<List<Kind>>();
        for (int round = 0; round < rounds; round++) {
            var halts = new ArrayList<>(HALTS);
            Collections.shuffle(halts, random);
            groups.add(List.of(Kind.KILL, halts.get(0), halts.get(1)));
            groups.add(List.of(Kind.STOP, halts.get(2), halts.get(3)));
            groups.add(List.of(Kind.CLOSE_CONNECTIONS));
            groups.add(List.of(Kind.DUPLICATES));
        }
        ONCE.forEach(kind -> groups.add(List.of(kind)));
        Collections.shuffle(groups, random);
        var faults = new ArrayList<HandlerFault>();
        for (List<Kind> group : groups) {
            int instance = random.nextInt(2);
            for (Kind kind : group) {
                int hits = random.nextInt(3, 25);
                Duration pause = Duration.ofMillis(random.nextInt(500, 1500));
                faults.add(new HandlerFault(kind, instance, hits, pause, kind == group.getLast()));
            }
        }
        return List.copyOf(faults);
    }

    boolean isHalt() {
        return HALTS.contains(kind);
    }

    @Override
    public String toString() {
        if (isHalt()) {
            return "HALT of worker-%s at %s:%s".formatted(instance, kind, hits);
        }
        return List.of(Kind.KILL, Kind.STOP, Kind.FREEZE).contains(kind)
                ? kind + " of worker-" + instance
                : kind.name();
    }
}
