package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.States;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaStatus;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Loads and stores the instances of all sagas. The caller owns the transaction. Thread-safe. */
@API(status = INTERNAL)
public final class SagaTable implements States<SagaKey, StoredSaga, Command> {

    static final String COLUMNS = "saga, key, status, step, since, deadline, data, progress";

    /**
     * One index lookup per key. A join could be planned as a scan while the table is small, and stay so as it grows.
     * The keys are sorted, so all instances lock rows in the same order.
     */
    private static final String BY_KEYS = """
            select found.* from unnest(?::text[], ?::text[]) as wanted (saga, key), lateral (
                select %s from /*warren.*/warren_sagas where saga = wanted.saga and key = wanted.key %s) as found""";

    private static final String LOAD = BY_KEYS.formatted(COLUMNS, "for update");
    private static final String TRACES = BY_KEYS.formatted("saga, key, trace", "limit 1");

    private static final String INSERT = """
            insert into /*warren.*/warren_sagas (
                saga, key, status, step, since, deadline, expires_at, subject, data, progress, trace, history)
            select saga, key, status, step, %1$s * since, %1$s * deadline, %1$s * expires_at,
                subject::uuid, data::json, progress::json, trace, history
            from unnest(?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::bigint[], ?::bigint[],
                        ?::text[], ?::text[], ?::text[], ?::text[], ?::text[])
                as new (saga, key, status, step, since, deadline, expires_at, subject, data, progress, trace, history)""".formatted("timestamptz 'epoch' + interval '1 millisecond'");

    /** The rows exist and are locked, so this is an update that always uses the primary key. */
    private static final String UPDATE = INSERT + """

            on conflict (key, saga) do update set
                status = excluded.status, step = excluded.step, since = excluded.since, deadline = excluded.deadline,
                expires_at = case when warren_sagas.erased and excluded.expires_at is not null
                    then excluded.since else excluded.expires_at end,
                subject = excluded.subject, data = coalesce(excluded.data, warren_sagas.data),
                progress = excluded.progress, trace = excluded.trace,
                history = right(warren_sagas.history || excluded.history, %s)""".formatted(History.LONGEST);

    /** One index range per saga, because the expired deadlines of a removed saga stay in the index. */
    private static final String DUE = """
            select saga, key from unnest(?::text[]) as name, lateral (
                select saga, key, deadline from /*warren.*/warren_sagas
                where saga = name and deadline <= ? order by deadline limit ?) as due
            order by deadline limit ?""";

    private final Programs programs;
    private final SagaMeters meters;

    public SagaTable(Programs programs, MeterRegistry meters) {
        this.programs = programs;
        this.meters = new SagaMeters(programs.names(), meters);
    }

    @Override
    public Map<SagaKey, StoredSaga> load(Connection transaction, Collection<Command> commands) throws SQLException {
        var loaded = new HashMap<SagaKey, StoredSaga>();
        select(transaction, LOAD, commands, row -> read(programs, row)).forEach(it -> loaded.put(it.key(), it));
        return loaded;
    }

    private static <T> List<T> select(
            Connection connection, String sql, Collection<Command> commands, Sql.Reader<T> reader) throws SQLException {
        var keys = commands.stream().map(Command::key).distinct().sorted().toList();
        return Sql.select(
                connection, sql, reader, Sql.array("text", keys, SagaKey::saga), Sql.array("text", keys, SagaKey::key));
    }

    /** Reads the {@link #COLUMNS}. An unreadable state fails only the inputs of its instance, not the whole batch. */
    static StoredSaga read(Programs programs, Row row) throws SQLException {
        SagaKey key = key(row);
        var program = programs.get(key.saga());
        Instant deadline = row.time("deadline");
        Object state;
        Map<String, String> formerNames = Map.of();
        try {
            Program.Columns columns = columns(row);
            state = program.read(columns);
            formerNames = program.formerNames(columns);
            Instant own = program.deadline(state);
            if (own != null && deadline != null && deadline.isAfter(own)) {
                state = program.postpone(state, Duration.between(own, deadline));
            }
        } catch (UnreadableStateException e) {
            state = e;
        }
        return new StoredSaga(
                key,
                state,
                formerNames,
                row.constant(SagaStatus.class, "status"),
                row.text("step"),
                row.time("since"),
                deadline,
                List.of());
    }

    static Program.Columns columns(Row row) throws SQLException {
        return new Program.Columns(row.text("data"), row.text("progress"));
    }

    private static SagaKey key(Row row) throws SQLException {
        return new SagaKey(row.text("saga"), row.text("key"));
    }

    @Override
    public void save(Connection transaction, Collection<Change<StoredSaga>> changes) throws SQLException {
        var byNovelty = changes.stream().collect(Collectors.partitioningBy(it -> it.before() == null));
        write(transaction, INSERT, byNovelty.getOrDefault(true, List.of()));
        write(transaction, UPDATE, byNovelty.getOrDefault(false, List.of()));
    }

    private void write(Connection transaction, String sql, List<Change<StoredSaga>> changes) throws SQLException {
        if (!changes.isEmpty()) {
            Sql.defer(transaction, sql, arrays(changes));
        }
    }

    /** Returns false if the instance exists. Unlike {@link #save}, it does not abort the transaction then. */
    boolean insertIfAbsent(Connection transaction, Change<StoredSaga> change) throws SQLException {
        return Sql.update(transaction, INSERT + " on conflict do nothing", arrays(List.of(change))) == 1;
    }

    private Object[] arrays(List<Change<StoredSaga>> changes) {
        var sagas = changes.stream().map(Change::after).toList();
        var columns = changes.stream().map(this::columns).toList();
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
            texts(columns, Program.Columns::data),
            texts(columns, Program.Columns::progress),
            texts(changes, Change::step),
            texts(sagas, it -> History.write(it.newHistory()))
        };
    }

    private Program<Object, Object, Object> program(StoredSaga saga) {
        return programs.get(saga.key().saga());
    }

    private Program.Columns columns(Change<StoredSaga> change) {
        StoredSaga saga = change.after();
        return program(saga)
                .write(change.before() == null ? null : change.before().state(), saga.state(), saga.formerNames());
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
        return saga.deadline() != null && saga.deadline().isBefore(time);
    }

    @Override
    public List<Command> due(Connection connection, Instant now, int limit) throws SQLException {
        meters.countParked(connection);
        var names = new Sql.Values("text", programs.names().toArray());
        return Sql.select(connection, DUE, row -> new Command.SagaDeadline(key(row)), names, now, limit, limit);
    }

    @Override
    public Map<Command, String> steps(Connection connection, Collection<Command> due) throws SQLException {
        var traces = new HashMap<Command, String>();
        select(connection, TRACES, due, row -> Map.entry(key(row), Optional.ofNullable(row.text("trace"))))
                .forEach(it ->
                        it.getValue().ifPresent(trace -> traces.put(new Command.SagaDeadline(it.getKey()), trace)));
        return traces;
    }

    @Override
    public void postpone(Connection transaction, Duration by) throws SQLException {
        Sql.update(
                transaction,
                "update /*warren.*/warren_sagas set deadline = deadline + ? * interval '1 millisecond' where deadline is not null",
                by.toMillis());
    }

    @Override
    public void committed(Collection<Change<StoredSaga>> changes) {
        changes.forEach(meters::count);
    }
}
