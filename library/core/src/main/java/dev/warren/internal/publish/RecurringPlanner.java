package dev.warren.internal.publish;

import static dev.warren.internal.publish.RecurringEvent.GENERATED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.MILLIS;

import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Peers;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.publish.RecurringRows.Pending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which outbox rows one instance stores and withdraws, so that each recurring event has one pending row.
 *
 * <p>An instance changes only rows of instances that started before it. During a rolling release, the new schedule
 * therefore wins, and an old instance does not withdraw an event that it does not know. Does no I/O; not thread-safe.
 */
final class RecurringPlanner {

    /** How long before an occurrence the outbox is checked for duplicates, and a withdrawn row is stored again. */
    private static final Duration LAST_CHECK = Duration.ofSeconds(2);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    /** The next occurrence of the recurring event that is declared at a position. */
    record Next(int position, String name, Instant due, String type, Object event) {}

    record Insert(UUID id, Next occurrence) {}

    /**
     * The changes for one transaction. Rows are deleted first, because an insert may reuse an id.
     *
     * @param kept the rows that are left for now, because another running instance declares them
     * @param failures what the application's functions threw, by the name of their recurring event
     */
    record Plan(
            List<Pending> deletes,
            List<Insert> inserts,
            List<Next> upcoming,
            List<Pending> kept,
            Map<String, Throwable> failures) {

        /** Returns when the outbox must be checked again, or {@link Instant#MAX} if nothing recurs. */
        Instant nextCheck(Instant now) {
            Stream<Instant> checks = Stream.concat(
                            upcoming.stream().map(Next::due), kept.stream().map(Pending::due))
                    .flatMap(due -> Stream.of(due.minus(LAST_CHECK), due));
            return Stream.concat(checks, failures.isEmpty() ? Stream.empty() : Stream.of(now.plus(AFTER_FAILURE)))
                    .filter(now::isBefore)
                    .min(Instant::compareTo)
                    .orElse(Instant.MAX);
        }
    }

    private final String service;
    private final List<RecurringEvent> events;
    private final Function<Object, String> types;
    private final Instant start;
    private List<Next> upcoming = List.of();
    private List<Pending> kept = List.of();
    private boolean starting = true;

    /** The occurrences before the clock was set back, from which the names and types are known. */
    private List<Next> beforeRestart = List.of();

    /**
     * @param types returns an event's type, and throws if the event cannot be published
     * @param start when this instance started, by the database's clock
     */
    RecurringPlanner(String service, List<RecurringEvent> events, Function<Object, String> types, Instant start) {
        this.types = types;
        this.service = service;
        this.events = List.copyOf(events);
        this.start = start;
    }

    /** Returns a planner that takes the pending occurrences over as at a start, but isolates failures. */
    RecurringPlanner restartedAt(Instant now) {
        var restarted = new RecurringPlanner(service, events, types, now);
        restarted.beforeRestart = upcoming;
        return restarted;
    }

    Instant start() {
        return start;
    }

    /** Plans the changes. Rows that are due are never changed, because the sweep may have claimed them. */
    Plan plan(List<Pending> rows, Peers peers, Instant now) {
        var unmatched = new ArrayList<>(rows);
        unmatched.removeIf(row -> !row.due().isAfter(now));
        var plan =
                new Plan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
        List<Next> expected = isFirstPlan() ? first(now) : following(plan, now);
        Map<Integer, Pending> matches = match(expected, unmatched, now);

        for (Pending row : unmatched) {
            var declared = new Declared(Declared.Kind.RECURRING, String.valueOf(row.name()));
            boolean isOfPeer = peers.isRunning(declared)
                    && expected.stream().noneMatch(it -> it.name().equals(row.name()));
            if (isOfPeer && isFromOlderInstance(row, now)) {
                plan.kept().add(row);
            } else if (isObsolete(row, now) || kept.contains(row)) {
                plan.deletes().add(row);
            }
        }
        var taken = new HashSet<UUID>();
        rows.stream()
                .filter(row -> row.due().isAfter(now) && !plan.deletes().contains(row))
                .forEach(row -> taken.add(row.id()));

        for (Next next : expected) {
            Pending row = matches.get(next.position());
            plan.upcoming()
                    .add(
                            plan.failures().containsKey(next.name())
                                    ? next
                                    : isolated(next, plan, () -> place(next, row, plan, taken, now)));
        }
        return plan;
    }

    /** Adds the changes for one recurring event, after all calls of its functions, and returns its next occurrence. */
    private Next place(Next next, @Nullable Pending row, Plan plan, Set<UUID> taken, Instant now) {
        if (row == null) {
            // If a newer instance has withdrawn the row, it is stored again only if this one still runs by then.
            if (!upcoming.contains(next) || isImminent(next.due(), now)) {
                plan.inserts().add(new Insert(newId(next, taken), next));
            }
            return next;
        }
        if (!isFromOlderInstance(row, now)) {
            return isDueAt(row, next) ? next : at(next, row.due());
        }
        Schedule schedule = events.get(next.position()).schedule();
        Next moved = at(next, starting ? schedule.takeOver(row.due(), now) : schedule.correct(row.due(), now));
        plan.deletes().add(row);
        plan.inserts().add(new Insert(isDueAt(row, moved) ? row.id() : newId(moved, taken), moved));
        return moved;
    }

    /** A failure in the first plan fails the start. Later, it leaves an overdue occurrence, which is computed again. */
    private Next isolated(Next next, Plan plan, Supplier<Next> work) {
        try {
            return work.get();
        } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
            if (isFirstPlan()) {
                throw e;
            }
            plan.failures().put(next.name(), e);
            return overdue(next);
        }
    }

    private static Next overdue(Next next) {
        return new Next(next.position(), next.name(), Instant.EPOCH, next.type(), next.event());
    }

    private boolean isFirstPlan() {
        return starting && beforeRestart.isEmpty();
    }

    /** To be called when the changes of a plan are committed. */
    void committed(Plan plan) {
        upcoming = plan.upcoming();
        kept = plan.kept();
        starting = false;
    }

    private List<Next> following(Plan plan, Instant now) {
        return (starting ? beforeRestart.stream().map(RecurringPlanner::overdue) : upcoming.stream())
                .map(it -> it.due().isAfter(now)
                        ? it
                        : isolated(
                                it,
                                plan,
                                () -> at(
                                        it, events.get(it.position()).schedule().after(now))))
                .toList();
    }

    private List<Next> first(Instant now) {
        var first = new ArrayList<Next>();
        var unnamed = new HashMap<String, Integer>();
        for (RecurringEvent recurring : events) {
            Instant due = recurring.schedule().after(now);
            Object event = recurring.event().apply(due);
            String type = types.apply(event);
            String name = recurring.name() != null
                    ? recurring.name()
                    : type + GENERATED + unnamed.merge(type, 1, Integer::sum);
            first.add(new Next(first.size(), name, due, type, event));
        }
        return first;
    }

    private Next at(Next next, Instant due) {
        if (due.equals(next.due())) {
            return next;
        }
        Object event = events.get(next.position()).event().apply(due);
        // An event that cannot be written must fail here, and not in the transaction that stores the others.
        types.apply(event);
        return new Next(next.position(), next.name(), due, next.type(), event);
    }

    /**
     * Finds the row of each recurring event, by position, and removes it from {@code rows}. The time counts before a
     * generated name, because the numbers shift when a release reorders or removes unnamed events of one type.
     */
    private Map<Integer, Pending> match(List<Next> expected, List<Pending> rows, Instant now) {
        BiPredicate<Next, Pending> sameName = (next, row) -> next.name().equals(row.name());
        BiPredicate<Next, Pending> sameType = (next, row) -> mayBelongTo(row, next);
        BiPredicate<Next, Pending> sameTime = (next, row) -> isDueAt(row, next);
        List<BiPredicate<Next, Pending>> rules = List.of(
                sameName.and(sameTime.or((next, row) -> isNamed(row))), sameType.and(sameTime), sameName, sameType);
        var matches = new HashMap<Integer, Pending>();
        // Rows that this instance cannot withdraw come first, so that any duplicate is one that it can.
        for (boolean older : List.of(false, true)) {
            for (var rule : rules) {
                for (Next next : expected) {
                    if (!matches.containsKey(next.position())) {
                        rows.stream()
                                .filter(row -> isFromOlderInstance(row, now) == older && rule.test(next, row))
                                .findFirst()
                                .ifPresent(row -> matches.put(next.position(), row));
                        rows.remove(matches.get(next.position()));
                    }
                }
            }
        }
        return matches;
    }

    private static boolean mayBelongTo(Pending row, Next next) {
        return row.type().equals(next.type()) && (!isNamed(row) || next.name().contains(GENERATED));
    }

    private static boolean isNamed(Pending row) {
        return row.name() != null && !row.name().contains(GENERATED);
    }

    private static boolean isDueAt(Pending row, Next next) {
        return row.due().equals(next.due().truncatedTo(MILLIS));
    }

    /** An instance that seems to start in the future started before the clock was set back. */
    private boolean isFromOlderInstance(Pending row, Instant now) {
        return row.instanceStart().isBefore(start) || row.instanceStart().isAfter(now.plus(DatabaseClock.TOLERATED));
    }

    /** An imminent row with a name may have been stored again by a running instance that still declares the event. */
    private boolean isObsolete(Pending row, Instant now) {
        return isFromOlderInstance(row, now) && (starting || row.name() == null || !isImminent(row.due(), now));
    }

    private static boolean isImminent(Instant due, Instant now) {
        return !due.minus(LAST_CHECK).isAfter(now);
    }

    /**
     * Prefers the id that versions of Warren without names compute, so that an instance of such a version stores the
     * same row and not a second one. After a reordering, another recurring event may hold that id.
     */
    private UUID newId(Next next, Set<UUID> taken) {
        String key = "%s %s %s %s".formatted(service, next.type(), next.position(), next.due());
        UUID id = UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
        while (!taken.add(id)) {
            id = UUID.nameUUIDFromBytes((id + " " + next.name()).getBytes(UTF_8));
        }
        return id;
    }
}
