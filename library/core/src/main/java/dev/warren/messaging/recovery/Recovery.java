package dev.warren.messaging.recovery;

import dev.warren.internal.recovery.Comparison;
import dev.warren.internal.recovery.GapForecast;
import dev.warren.internal.recovery.GapRules;
import dev.warren.internal.recovery.GapSelection;
import dev.warren.internal.recovery.GapWatch;
import dev.warren.internal.recovery.JournalPart;
import dev.warren.internal.recovery.MarkerRow;
import dev.warren.internal.recovery.OpenGap;
import dev.warren.internal.recovery.PeriodDelivery;
import dev.warren.internal.recovery.PeriodSelection;
import dev.warren.internal.recovery.RecoveryContext;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.internal.recovery.Tally;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.recovery.Gap.Cause;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Shows and recovers the events that a service lacks after a restore, a fail-over or a move to another broker. Obtain it
 * from {@link dev.warren.Warren#recovery()}. A service has at most one {@link Gap}, which all its instances share. All
 * methods block on the database. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Recovery {

    /**
     * What the recovery of a period has done.
     *
     * @param warnings what is unknown, left out or repeated, as in {@link Gap#unknown}
     */
    public record Result(Map<String, Long> deliveredByHandler, List<String> warnings) {}

    private final RecoveryContext context;
    private final GapWatch watch;
    private final Forecast.Trial trial;
    private final Instant startedAt;

    /**
     * Called by Warren.
     *
     * @hidden
     */
    public Recovery(RecoveryContext context, GapWatch watch, Forecast.Trial trial) {
        this.context = context;
        this.watch = watch;
        this.trial = trial;
        startedAt = context.clock().instant();
    }

    /**
     * Compares the journal with the database, and changes nothing. A long journal can take minutes.
     *
     * @return empty if no gap is open; the journal is not read then
     * @throws IOException if the broker or the journal is unavailable
     */
    public Optional<Gap> gap() throws SQLException, IOException, InterruptedException {
        MarkerRow row = context.row().orElse(null);
        if (row == null || row.gap() == null || !row.gap().isReported()) {
            return Optional.empty();
        }
        Map<String, Long> depths = context.depths();
        Tally tally = comparison(row).count();
        if (!watch.canResolve(row.gap())) {
            tally.unknown("This instance may not use the new broker, so ask one that does");
        }
        return Optional.of(tally.toGap(row.gap(), depths));
    }

    private Comparison comparison(MarkerRow row) throws SQLException, IOException, InterruptedException {
        return new Comparison(context, GapSelection.of(row), JournalPart.untilNow(context), watch.marker());
    }

    private Comparison comparison(PeriodSelection period) throws SQLException, IOException, InterruptedException {
        var comparison = new Comparison(context, period, JournalPart.untilNow(context), watch.marker());
        if (comparison.isPartial()) {
            throw new IllegalStateException("This instance has no handler, or lacks an erasure rule. Use another one");
        }
        return comparison;
    }

    /**
     * Runs the handlers on the first 1,000 missing events in transactions that are rolled back, as
     * {@link dev.warren.messaging.deadletters.DeadLetters#forecast} does. Non-transactional handlers are skipped. A
     * rollback does not undo a call that a transactional handler makes to another system.
     *
     * @throws IOException if the broker or the journal is unavailable
     */
    public Forecast forecast() throws SQLException, IOException, InterruptedException {
        var forecast = new GapForecast(trial, context.clock().instant());
        MarkerRow row = context.row().orElse(null);
        if (row == null || row.gap() == null) {
            return forecast.result(List.of());
        }
        Comparison comparison = comparison(row);
        comparison.run(-1, forecast);
        return forecast.result(comparison.tally().warnings());
    }

    /** Like {@link #forecast()}, for a period. Its warnings count what each handler would get, and would not get. */
    public Forecast forecast(RecoveryPeriod period) throws SQLException, IOException, InterruptedException {
        return forecastPeriod(PeriodSelection.of(context, period, Set.of(), startedAt));
    }

    /** Like {@link #forecast(RecoveryPeriod)}, for what {@link #recover(RecoveryPeriod, Set, String)} would deliver. */
    public Forecast forecast(RecoveryPeriod period, Set<String> types)
            throws SQLException, IOException, InterruptedException {
        return forecastPeriod(PeriodSelection.of(context, period, required(types), startedAt));
    }

    private Forecast forecastPeriod(PeriodSelection period) throws SQLException, IOException, InterruptedException {
        var forecast = new GapForecast(trial, context.clock().instant());
        Comparison comparison = comparison(period);
        comparison.run(-1, forecast);
        Result result = comparison.tally().result();
        var warnings = new ArrayList<String>();
        result.deliveredByHandler()
                .forEach((name, count) -> warnings.add("Events that %s would get: %s".formatted(name, count)));
        warnings.addAll(result.warnings());
        return forecast.result(warnings);
    }

    /**
     * Delivers the events of a period that are not handled, waiting, parked or erased, and blocks until they are in the
     * outbox. It includes dismissed events, and those from before a handler was added. It needs no gap, and closes no
     * known loss. The result counts the events that it has to leave out. After a failure or a crash, call it again.
     * It releases the queues that a gap holds, but delayed events and deadlines wait until that gap ends.
     * The audit log gets {@code RECOVERED} first, and then {@code RECOVERY_COMPLETED} or {@code RECOVERY_FAILED}.
     *
     * @param actor who has decided it, for the audit log
     * @throws IllegalArgumentException if no running instance has the period's handler, or it begins in the future
     * @throws IllegalStateException if this instance has no handler, or lacks another one's erasure rule
     * @throws IOException if the broker or the journal is unavailable
     */
    public Result recover(RecoveryPeriod period, String actor) throws SQLException, IOException, InterruptedException {
        requireActor(actor);
        return deliver(PeriodSelection.of(context, period, Set.of(), startedAt), actor);
    }

    /**
     * Like {@link #recover(RecoveryPeriod, String)}, for only some event types. After a restore, end the period of the
     * service's own types at the snapshot, because their later events describe undone work.
     *
     * @param types names as they were published, such as {@code order.placed.v1}; list each version
     * @throws IllegalArgumentException also if there is no type, or the period's handlers do not consume one of them
     */
    public Result recover(RecoveryPeriod period, Set<String> types, String actor)
            throws SQLException, IOException, InterruptedException {
        requireActor(actor);
        return deliver(PeriodSelection.of(context, period, required(types), startedAt), actor);
    }

    private static Set<String> required(Set<String> types) {
        if (types.isEmpty()) {
            throw new IllegalArgumentException(
                    "types must name an event type, but was empty. Skip a period that has none");
        }
        return new TreeSet<>(types);
    }

    private Result deliver(PeriodSelection period, String actor)
            throws SQLException, IOException, InterruptedException {
        Result result = new PeriodDelivery(context, period, actor).run(comparison(period), watch.stopping);
        Sql.transact(context.database(), transaction -> {
            MarkerRow row = context.table().lock(transaction);
            if (row.hold() == OpenGap.Hold.ALL) {
                context.table().apply(transaction, row.gap(), new GapRules.Queued());
            }
            return row;
        });
        watch.changed();
        return result;
    }

    /**
     * Approves the delivery of the missing events, and returns at once. Any running instance delivers them in the
     * background, and continues after a crash. The gap then closes, unless events are left out or unknown:
     * such a gap needs {@link #dismiss}. Each event reaches only the handlers that lack it.
     * They run as for a new event, so they may repeat an email, and they publish their events again with new ids.
     * Held queues are released after the delivery, and delayed events and deadlines when its events are handled.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    public boolean recover(UUID gap, String actor) throws SQLException {
        return decide(true, gap, actor);
    }

    /**
     * Closes the gap, releases the work that it holds, and delivers nothing more. Unless its events were delivered, no
     * later gap includes an event from before this one was noticed. The recovery of a {@link RecoveryPeriod} still
     * delivers those.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    public boolean dismiss(UUID gap, String actor) throws SQLException {
        return decide(false, gap, actor);
    }

    /**
     * Opens a gap for a loss that Warren cannot notice, such as a purged queue, or widens the open one. It waits for
     * {@link #recover}, and closes if nothing is missing or unknown.
     *
     * @param since the comparison includes at least the events that were published from this time on
     */
    public void suspect(Instant since) throws SQLException {
        Instant start = Collections.max(List.of(since, Instant.EPOCH));
        Sql.transact(context.database(), transaction -> {
            MarkerRow row = context.table().lock(transaction);
            Instant now = context.now(transaction);
            context.open(
                    transaction,
                    row,
                    new OpenGap(
                            UUID.randomUUID(),
                            Cause.REQUESTED,
                            now,
                            true,
                            null,
                            Set.of(),
                            null,
                            OpenGap.NEEDS_APPROVAL,
                            OpenGap.Hold.NONE));
            context.table().set(transaction, "complete_until = least(complete_until, ?::timestamptz)", start);
            return row;
        });
        watch.changed();
    }

    private static void requireActor(String actor) {
        if (actor.isBlank() || actor.equals(GapRules.AUTOMATIC)) {
            throw new IllegalArgumentException("actor must name who has decided, but was '%s'".formatted(actor));
        }
    }

    private boolean decide(boolean isApproved, UUID gap, String actor) throws SQLException {
        requireActor(actor);
        boolean isChanged = new StoredGap(context.database(), context.table().service()).decide(isApproved, gap, actor);
        watch.changed();
        return isChanged;
    }
}
