package dev.warren.internal.saga;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaForecast;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepState;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** What an operator reads about sagas. Each query reads a bounded number of rows. Thread-safe. */
public record SagaQueries(Programs programs, DataSource database, Clock clock) {

    private static final int MOST_FORECAST = 10_000;
    private static final int ROWS_AT_ONCE = 500;

    /** Skips through the index from group to group, so that the size of a group does not matter. */
    private static final String GROUPS = """
            with recursive groups as (
                (select saga, status, step, since from /*warren.*/warren_sagas where step is not null
                 order by saga, status, step, since limit 1)
                union all
                select next.* from groups, lateral (
                    select saga, status, step, since from /*warren.*/warren_sagas
                    where step is not null and (saga, status, step) > (groups.saga, groups.status, groups.step)
                    order by saga, status, step, since limit 1) as next)
            select groups.*, counted.* from groups, lateral (
                select count(*) as instances, min(deadline) as deadline from (
                    select deadline from /*warren.*/warren_sagas
                    where saga = groups.saga and status = groups.status and step = groups.step
                    order by since limit %s) as oldest) as counted
            where groups.saga = any(?)""".formatted(WaitingSagas.MOST_COUNTED);

    private static final String MEMBERS = """
            select %s from /*warren.*/warren_sagas where saga = ? and status = ? and step = ? and (since, key) > (?, ?)
            order by since, key limit ?""";

    private static final String FIND = "select %s, %s from /*warren.*/warren_sagas where saga = ? and key = ?"
            .formatted(SagaRows.ALL, History.COLUMN);

    private static final String AUDIT_LOG =
            "select at, action, step, actor, note from /*warren.*/warren_saga_audit where saga = ? and key = ? order by id";

    public List<WaitingSagas> waiting() throws SQLException {
        return Sql.select(
                database,
                GROUPS,
                row -> new WaitingSagas(
                        row.text("saga"),
                        row.constant(SagaStatus.class, "status"),
                        row.text("step"),
                        row.number("instances"),
                        row.time("since"),
                        row.time("deadline")),
                new Sql.Values("text", programs.names().toArray()));
    }

    public List<WaitingSagas.Member> members(WaitingSagas group, WaitingSagas.@Nullable Member after, int limit)
            throws SQLException {
        return Sql.select(
                database,
                MEMBERS.formatted("key, since, deadline"),
                row -> new WaitingSagas.Member(row.text("key"), row.time("since"), row.time("deadline")),
                group.saga(),
                group.status(),
                group.step(),
                after == null ? Instant.EPOCH : after.since(),
                after == null ? "" : after.key(),
                limit);
    }

    public SagaForecast forecast(WaitingSagas group) throws SQLException {
        var forecaster = new SagaForecaster(programs, clock.instant());
        String select = MEMBERS.formatted(SagaRows.PLAIN + ", " + SagaRows.SMALL_JSON);
        Sql.transact(
                database,
                transaction -> Sql.selectBytes(
                        transaction,
                        select,
                        ROWS_AT_ONCE,
                        row -> SagaRows.whole(
                                transaction, SagaRows.PLAIN, row, it -> forecaster.add(SagaRows.read(programs, it))),
                        group.saga(),
                        group.status(),
                        group.step(),
                        Instant.EPOCH,
                        "",
                        MOST_FORECAST));
        return forecaster.result();
    }

    public Optional<SagaInstance> find(SagaKey key) throws SQLException {
        var auditLog = Sql.select(
                database,
                AUDIT_LOG,
                row -> new SagaInstance.AuditEntry(
                        row.time("at"), row.text("action"), row.text("step"), row.text("actor"), row.text("note")),
                key.saga(),
                key.key());
        return Sql.select(database, FIND, row -> instance(row, auditLog), key.saga(), key.key()).stream()
                .findFirst();
    }

    private SagaInstance instance(Row row, List<SagaInstance.AuditEntry> auditLog) throws SQLException {
        StoredSaga stored = SagaRows.read(programs, row);
        var steps = new LinkedHashMap<String, StepState>();
        var history = History.read(row.text("history"));
        String reason = null;
        if (stored.state() instanceof SagaState<?> state
                && programs.steps(stored.key().saga()) != null) {
            reason = state.reason();
            Objects.requireNonNull(programs.steps(stored.key().saga()))
                    .steps()
                    .steps(state)
                    .forEach(step -> steps.put(step.name(), shown(step.name(), state.step(step.name()), history)));
            steps.compute(SagaState.END, (name, absent) -> state.steps().get(name));
        }
        return new SagaInstance(
                stored.key().saga(),
                stored.key().key(),
                stored.status(),
                stored.step(),
                stored.since(),
                stored.deadline(),
                row.text("data"),
                reason,
                Collections.unmodifiableMap(steps),
                history,
                auditLog,
                new SagaForecaster(programs, clock.instant()).add(stored).result());
    }

    /** A skipped step that was sent is stored as completed, because a later failure must still compensate it. */
    private static StepState shown(String step, StepState state, List<SagaInstance.HistoryEntry> history) {
        return state.status() == StepState.Status.COMPLETED
                        && history.stream().anyMatch(it -> it.input().equals(step + ": skipped by an operator"))
                ? StepChange.counted(StepState.Status.SKIPPED, state.attempts())
                : state;
    }
}
