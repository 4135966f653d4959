package dev.warren.internal.saga;

import dev.warren.internal.consume.Guard;
import dev.warren.internal.consume.ReturningMessage;
import dev.warren.internal.decider.RoutedDeadlines;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds the instances whose deadline has expired, and those whose call can get a place. Only on the decider's thread. */
final class DueSagas {

    private static final Duration HOUSEKEEPING = Duration.ofSeconds(5);

    /** One index range per saga and effect, because the expired deadlines of a removed saga stay in the index. */
    private static final String DUE = """
            (select saga, key, deadline, null as effect
             from unnest(?::text[], ?::text[], ?::bigint[]) as wanted (name, handler, millis),
                lateral (select timestamptz 'epoch' + interval '1 millisecond' * millis as handled_until) as queues,
                lateral (
                    select saga, key, deadline from /*warren.*/warren_sagas
                    where saga = name and deadline <= handled_until %s order by deadline limit ?) as due
             order by deadline)
            union all
            select saga, key, null, name from unnest(?::text[], ?::int[]) as wanted (name, room), lateral (
                select saga, key from /*warren.*/warren_saga_calls
                where effect = name and since <= ? and saga = any(?) and definition <> all(?)
                order by since limit room) as queued
            limit ?""";

    /**
     * Calls that always fail tend to be queued together, and would keep a circuit breaker open. Half of the probes are
     * therefore the newest call, and the others the first one after a random time.
     */
    private static final String PROBE = """
            with queued as not materialized (
                select saga, key, since from /*warren.*/warren_saga_calls
                where effect = ? and since <= ? and saga = any(?) and definition <> all(?))
            select saga, key from queued where since >= (
                select least(max(since), min(since) + 2 * random() * (max(since) - min(since))) from queued)
            order by since, random() limit 1""";

    private static final String EXPIRED = DUE.formatted("");
    private static final String NO_DEADLINES = DUE.formatted("and false");

    private static final String RETRIES = """
        select saga, key from /*warren.*/warren_saga_calls
        where effect = ? and since <= ? and saga = any(?) and definition <> all(?) order by since limit ?""";

    /** The second scope is {@link SagaKey#scope}. */
    private static final String UNHINDERED = DUE.formatted("""
            and deadline < (select coalesce(min(published_at), 'infinity') %s)
            and not exists (select %s and published_at <= deadline offset 0)""".formatted(
                    ReturningMessage.inScope("handler", "handled_until"),
                    ReturningMessage.inScope("'/' || name || '/' || key", "handled_until")));

    private static final String OVERDUE = """
            select name from unnest(?::text[]) as name, lateral (
                select from /*warren.*/warren_sagas where saga = name and deadline <= ? order by deadline limit 1) as due""";

    /** Skips through the index, so that the length of a backlog does not matter. Names in brackets are no effects. */
    private static final String QUEUED_EFFECTS = """
            with recursive effects as (
                select min(effect) as effect from /*warren.*/warren_saga_calls where effect > ')'
                union all
                select (select min(effect) from /*warren.*/warren_saga_calls where effect > effects.effect)
                from effects where effect is not null)
            select effect from effects where effect is not null""";

    private final Programs programs;
    private final KnownDefinitions definitions;
    private final Calls calls;
    private final Clock clock;
    private final Sql.Values sagas;

    /** This release's effects, and those of earlier ones for which calls still wait. */
    private final Set<String> effects = new TreeSet<>();

    private long nextHousekeeping = System.nanoTime();

    DueSagas(Programs programs, KnownDefinitions definitions, Calls calls, Clock clock) {
        this.programs = programs;
        this.definitions = definitions;
        this.calls = calls;
        this.clock = clock;
        sagas = new Sql.Values("text", programs.names().toArray());
        programs.withCalls().forEach(it -> effects.addAll(it.model().effects()));
    }

    /** @param time the present, or a later time to find out whether anything will be due by then */
    List<Command> find(Connection connection, Instant time, int limit) throws SQLException {
        return find(connection, EXPIRED, time, limit, handler -> time);
    }

    /** See {@link RoutedDeadlines#dueWithoutBroker}. */
    List<Command> findCalls(Connection connection, Instant now, int limit) throws SQLException {
        var due = new ArrayList<>(find(connection, NO_DEADLINES, now, limit, handler -> now));
        due.addAll(Sql.select(
                connection,
                RETRIES,
                row -> new Command.SagaCommand(SagaRows.key(row), new StepsInput.RetryDue()),
                QueuedCalls.RETRY,
                now,
                sagas,
                ofNewerReleases(),
                limit - due.size()));
        return due;
    }

    /** See {@link RoutedDeadlines#due}. */
    RoutedDeadlines.Found<Command> findUnhindered(
            Connection connection, Instant now, int limit, Function<String, Instant> handledUntil) throws SQLException {
        var overdue = Sql.deferSelect(connection, OVERDUE, row -> Programs.handlerName(row.text("name")), sagas, now);
        var inputs = find(connection, UNHINDERED, now, limit, handledUntil);
        return new RoutedDeadlines.Found<>(inputs, Set.copyOf(overdue.get()));
    }

    private List<Command> find(
            Connection connection, String query, Instant time, int limit, Function<String, Instant> handledUntil)
            throws SQLException {
        var handlers = programs.names().stream().map(Programs::handlerName).toList();
        if (System.nanoTime() - nextHousekeeping >= 0) {
            nextHousekeeping = System.nanoTime() + HOUSEKEEPING.toNanos();
            definitions.heartbeat(connection);
            effects.addAll(Sql.select(connection, QUEUED_EFFECTS, row -> row.text("effect")));
        }
        int least = time.isAfter(clock.instant()) ? 1 : 0;
        var room = new TreeMap<String, Integer>();
        effects.forEach(it -> room.put(it, Math.max(least, calls.of(it).room())));
        var probing = effects.stream()
                .filter(it -> room.getOrDefault(it, 0) > 0 && isOpen(it))
                .toList();
        var due = Sql.select(
                connection,
                query,
                row -> command(row, room),
                sagas,
                Sql.array("text", handlers, it -> it),
                Sql.array("int8", handlers, it -> handledUntil.apply(it).toEpochMilli()),
                limit,
                new Sql.Values("text", room.keySet().toArray()),
                new Sql.Values("int4", room.values().toArray()),
                time,
                sagas,
                ofNewerReleases(),
                limit);
        room.forEach((effect, left) -> {
            if (left > 0 && due.size() < limit) {
                calls.of(effect).backlogIsEmpty();
            }
        });
        return probing.isEmpty() ? due : withProbes(connection, due, probing, time);
    }

    private Sql.Values ofNewerReleases() {
        return new Sql.Values("text", definitions.runningElsewhere().toArray());
    }

    private boolean isOpen(String effect) {
        Guard guard = calls.guard(effect);
        return guard != null && guard.isOpen();
    }

    /** Replaces the oldest call of each of these effects with a probe. */
    private List<Command> withProbes(Connection connection, List<Command> due, List<String> effects, Instant time)
            throws SQLException {
        var chosen = new ArrayList<>(due);
        for (String effect : effects) {
            var place = new StepsInput.FreePlace(effect);
            if (chosen.removeIf(it ->
                    it instanceof Command.SagaCommand command && command.input().equals(place))) {
                chosen.addAll(Sql.select(
                        connection,
                        PROBE,
                        row -> new Command.SagaCommand(SagaRows.key(row), place),
                        effect,
                        time,
                        sagas,
                        ofNewerReleases()));
            }
        }
        return chosen;
    }

    private static Command command(Row row, Map<String, Integer> room) throws SQLException {
        String effect = row.text("effect");
        if (effect == null) {
            return new Command.SagaDeadline(SagaRows.key(row), row.time("deadline"));
        }
        room.merge(effect, -1, Integer::sum);
        return new Command.SagaCommand(SagaRows.key(row), new StepsInput.FreePlace(effect));
    }
}
