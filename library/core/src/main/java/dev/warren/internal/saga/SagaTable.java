package dev.warren.internal.saga;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.internal.decider.BatchTooLargeException;
import dev.warren.internal.decider.RoutedDeadlines;
import dev.warren.internal.jdbc.StorableText;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Loads and stores the instances of all sagas. The caller owns the transaction. Thread-safe. */
public final class SagaTable implements States<SagaKey, StoredSaga, Command>, RoutedDeadlines<Command> {

    /** The characters of large instances that a batch may load, so that they do not exhaust the heap. */
    private static final int MOST_LARGE = 4 * 1024 * 1024;

    /**
     * One index lookup per key. A join could be planned as a scan while the table is small, and stay so as it grows.
     * The keys are sorted, so all instances lock rows in the same order.
     */
    static final String BY_KEYS = """
            select found.* from unnest(?::text[], ?::text[]) as wanted (saga, key), lateral (
                select %s from /*warren.*/warren_sagas where saga = wanted.saga and key = wanted.key %s) as found""";

    private static final String LOAD = BY_KEYS.formatted(SagaRows.PLAIN + ", " + SagaRows.SMALL_JSON, "for update");
    private static final String TRACES = BY_KEYS.formatted("saga, key, trace", "limit 1");

    private static final String INSERT = """
            insert into /*warren.*/warren_sagas (
                saga, key, status, step, since, deadline, expires_at, subject, data, progress, trace, history,
                timeout_since, other_timer)
            select saga, key, status, step, %1$s * since, %1$s * deadline, %1$s * expires_at,
                subject::uuid, data::json, progress::json, trace, history, %1$s * timeout_since, %1$s * other_timer
            from unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::bigint[], ?::bigint[],
                        ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::bigint[])
                as new (saga, key, status, step, since, deadline, expires_at, subject, data, progress, trace, history,
                        timeout_since, other_timer)""".formatted("timestamptz 'epoch' + interval '1 millisecond'");

    /** The rows exist and are locked, so this is an update that always uses the primary key. */
    private static final String UPDATE = INSERT + """

            on conflict (key, saga) do update set
                status = excluded.status, step = excluded.step, since = excluded.since, deadline = excluded.deadline,
                expires_at = case when warren_sagas.erased and excluded.expires_at is not null
                    then excluded.since else excluded.expires_at end,
                subject = excluded.subject, data = coalesce(excluded.data, warren_sagas.data),
                progress = excluded.progress, trace = excluded.trace,
                timeout_since = excluded.timeout_since, other_timer = excluded.other_timer, extension = 0,
                history = right(warren_sagas.history || excluded.history, %s)""".formatted(History.LONGEST);

    /** Late messages must not displace the history of an instance that has ended. */
    private static final String APPEND = """
            update /*warren.*/warren_sagas as stored set history = right(history || entries, %1$s)
            from unnest(?::text[], ?::text[], ?::text[]) as new (saga, key, entries)
            where stored.key = any(?) and (stored.key, stored.saga) = (new.key, new.saga)
                and (step is not null or length(history || entries) <= %1$s)""".formatted(History.LONGEST);

    /** A row of an earlier release has neither column, and its timeout began when it reached its step. */
    private static final String EXTEND = """
            update /*warren.*/warren_sagas set (extension, deadline) = (
                select extension + overlap, least(other_timer, deadline + overlap * interval '1 millisecond')
                from greatest(0, least(?, ? - (extract(epoch from coalesce(timeout_since, since)) * 1000)::bigint)) as overlap)
            where deadline is not null and (timeout_since is not null or other_timer is null)""";

    private final KnownDefinitions knownDefinitions;
    private final Clock clock;
    private final Programs programs;
    final SagaMeters meters;
    private final DueSagas due;
    private final FailedEvent.Store deadLetters;
    private final RunningCalls runningCalls;

    public SagaTable(
            SagaEngine engine, MeterRegistry meters, FailedEvent.Store deadLetters, RunningCalls runningCalls) {
        this.runningCalls = runningCalls;
        this.deadLetters = deadLetters;
        this.knownDefinitions = engine.services().definitions();
        this.clock = engine.clock();
        this.programs = engine.programs();
        this.meters = new SagaMeters(programs.names(), meters);
        due = new DueSagas(programs, knownDefinitions, engine.services().calls(), clock);
    }

    public void watch(BooleanSupplier hasGap) {
        meters.hasGap = hasGap;
    }

    @Override
    public Map<SagaKey, StoredSaga> load(Connection transaction, Collection<Command> commands) throws SQLException {
        var loaded = new HashMap<SagaKey, StoredSaga>();
        var large = new ArrayList<SagaKey>();
        select(
                transaction,
                "select *" + TransactionLease.of(transaction).column() + " from (" + LOAD + ") as locked",
                commands,
                row -> row.text("progress") == null
                        ? large.add(SagaRows.key(row))
                        : loaded.put(SagaRows.key(row), SagaRows.read(programs, row)) == null);
        long characters = 0;
        for (SagaKey key : large) {
            if (characters > MOST_LARGE) {
                throw new BatchTooLargeException();
            }
            StoredSaga saga = SagaRows.fetch(transaction, SagaRows.PLAIN, key, row -> SagaRows.read(programs, row))
                    .orElseThrow();
            characters += String.valueOf(saga.details().data()).length()
                    + saga.details().progress().length();
            loaded.put(key, saga);
        }
        var definitions = new HashSet<String>();
        loaded.values()
                .forEach(it ->
                        Optional.ofNullable(it.details().stamp().definition()).ifPresent(definitions::add));
        knownDefinitions.lookUp(transaction, definitions);
        new UnansweredCommands(programs).check(transaction, commands, loaded);
        new MissedInstances(programs).check(transaction, commands, loaded);
        return loaded;
    }

    private static <T> List<T> select(
            Connection connection, String sql, Collection<Command> commands, Sql.Reader<T> reader) throws SQLException {
        var keys = commands.stream().map(Command::key).distinct().sorted().toList();
        return Sql.select(
                connection, sql, reader, Sql.array("text", keys, SagaKey::saga), Sql.array("text", keys, SagaKey::key));
    }

    @Override
    public void save(Connection transaction, Collection<Change<StoredSaga>> all) throws SQLException {
        var changes = new ArrayList<Change<StoredSaga>>();
        var unchanged = new ArrayList<StoredSaga>();
        for (var it : all) {
            if (!onlyAddsHistory(it)) {
                changes.add(it);
            } else if (it.before() != null) {
                unchanged.add(it.after());
            }
        }
        appendHistory(transaction, unchanged);
        var byNovelty = changes.stream().collect(Collectors.partitioningBy(it -> it.before() == null));
        write(transaction, INSERT, byNovelty.getOrDefault(true, List.of()));
        write(transaction, UPDATE, byNovelty.getOrDefault(false, List.of()));
        QueuedCalls.save(transaction, programs, changes);
        runningCalls.save(transaction, changes);
        new UnansweredCommands(programs).save(transaction, changes);
        for (var change : changes) {
            for (FailedEvent failed : change.after().details().failed()) {
                deadLetters.park(transaction, failed);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // every other decision creates new details
    private static boolean onlyAddsHistory(Change<StoredSaga> change) {
        return change.after().details()
                == (change.before() == null ? RowDetails.NONE : change.before().details());
    }

    /** Leaves the rest of each locked row as it is, so that an ignored message takes no instance from another release. */
    private static void appendHistory(Connection transaction, List<StoredSaga> sagas) throws SQLException {
        if (!sagas.isEmpty()) {
            var keys = Sql.array("text", sagas, it -> it.key().key());
            Sql.defer(
                    transaction,
                    APPEND,
                    Sql.array("text", sagas, it -> it.key().saga()),
                    keys,
                    storable(transaction, sagas, it -> History.write(it.newHistory())),
                    keys);
        }
    }

    private void write(Connection transaction, String sql, List<Change<StoredSaga>> changes) throws SQLException {
        if (!changes.isEmpty()) {
            Sql.defer(transaction, sql, arrays(transaction, changes));
        }
    }

    /** Returns false if the instance exists. Unlike {@link #save}, it does not abort the transaction then. */
    boolean insertIfAbsent(Connection transaction, Change<StoredSaga> change) throws SQLException {
        String insert = INSERT + " on conflict do nothing returning true"
                + TransactionLease.of(transaction).column();
        if (Sql.select(transaction, insert, row -> true, arrays(transaction, List.of(change)))
                .isEmpty()) {
            return false;
        }
        QueuedCalls.save(transaction, programs, List.of(change));
        new UnansweredCommands(programs).save(transaction, List.of(change));
        return true;
    }

    private Object[] arrays(Connection transaction, List<Change<StoredSaga>> changes) throws SQLException {
        var sagas = changes.stream().map(Change::after).toList();
        return new Object[] {
            texts(sagas, it -> it.key().saga()),
            texts(sagas, it -> it.key().key()),
            texts(sagas, StoredSaga::status),
            texts(sagas, StoredSaga::step),
            times(sagas, StoredSaga::since),
            times(sagas, StoredSaga::deadline),
            times(
                    sagas,
                    it -> it.status().isActive()
                            ? null
                            : it.since().plus(program(it).retention())),
            texts(sagas, it -> it.key().subjectColumn(program(it).person(it.state()))),
            storable(transaction, changes, SagaTable::changedData),
            storable(transaction, sagas, it -> it.details().progress()),
            texts(changes, Change::step),
            storable(transaction, sagas, it -> History.write(it.newHistory())),
            times(sagas, it -> it.details().timeoutSince()),
            times(sagas, it -> it.details().otherTimer())
        };
    }

    private Program<Object, Object, Object> program(StoredSaga saga) {
        return programs.get(saga.key().saga());
    }

    private static @Nullable String changedData(Change<StoredSaga> change) {
        String data = change.after().details().data();
        return change.before() != null
                        && Objects.equals(data, change.before().details().data())
                ? null
                : data;
    }

    private static <T> Sql.Values texts(List<T> rows, Function<T, ? extends @Nullable Object> value) {
        var texts = new String[rows.size()];
        for (int i = 0; i < texts.length; i++) {
            Object next = value.apply(rows.get(i));
            if (next != null) {
                texts[i] = next.toString();
            }
        }
        return new Sql.Values("text", texts);
    }

    /** A saga must be able to record any result and any failure, whatever the database's encoding. */
    private static <T> Sql.Values storable(Connection transaction, List<T> rows, Function<T, @Nullable String> json)
            throws SQLException {
        var texts = new String[rows.size()];
        for (int i = 0; i < texts.length; i++) {
            String next = json.apply(rows.get(i));
            if (next != null) {
                texts[i] = StorableText.of(transaction, next);
            }
        }
        return new Sql.Values("text", texts);
    }

    /** Milliseconds, because formatting and parsing times as text is a large part of the cost of a row. */
    private static Sql.Values times(List<StoredSaga> rows, Function<StoredSaga, @Nullable Instant> value) {
        var millis = new Long[rows.size()];
        for (int i = 0; i < millis.length; i++) {
            Instant time = value.apply(rows.get(i));
            if (time != null) {
                millis[i] = time.toEpochMilli();
            }
        }
        return new Sql.Values("int8", millis);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(StoredSaga saga, Instant time) {
        return !saga.details().queuedFor().isEmpty()
                || (saga.deadline() != null && saga.deadline().isBefore(time));
    }

    @Override
    public List<Command> due(Connection connection, Instant now, int limit) throws SQLException {
        meters.countParked(connection);
        return due.find(connection, now, limit);
    }

    @Override
    public Found<Command> due(Connection connection, Instant now, int limit, Function<String, Instant> handledUntil)
            throws SQLException {
        return due.findUnhindered(connection, now, limit, handledUntil);
    }

    @Override
    public List<Command> dueWithoutBroker(Connection connection, Instant now, int limit) throws SQLException {
        return due.findCalls(connection, now, limit);
    }

    @Override
    public Map<Command, String> steps(Connection connection, Collection<Command> due) throws SQLException {
        var byKey = new HashMap<SagaKey, String>();
        select(connection, TRACES, due, row -> Map.entry(SagaRows.key(row), Optional.ofNullable(row.text("trace"))))
                .forEach(it -> it.getValue().ifPresent(trace -> byKey.put(it.getKey(), trace)));
        var traces = new HashMap<Command, String>();
        due.forEach(command -> traces.compute(command, (it, absent) -> byKey.get(it.key())));
        return traces;
    }

    @Override
    public void postpone(Connection transaction, Duration by) throws SQLException {
        Sql.update(transaction, EXTEND, by.toMillis(), clock.millis());
    }

    @Override
    public void committed(Collection<Change<StoredSaga>> changes) {
        changes.forEach(meters::count);
    }
}
