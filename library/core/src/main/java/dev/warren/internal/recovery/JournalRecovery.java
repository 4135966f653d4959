package dev.warren.internal.recovery;

import dev.warren.internal.consume.Trial;
import dev.warren.internal.deadletters.Forecaster;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.Recovery;
import dev.warren.messaging.recovery.RecoveryPeriod;
import dev.warren.messaging.recovery.RestoreReport;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Implements {@link Recovery} by comparing the journal with the database. Thread-safe. */
public final class JournalRecovery implements Recovery {

    private static final int MOST_FORECAST = 1_000;
    private static final Duration FIRST_CHECK = Duration.ofSeconds(30);
    private static final RestoreReport NO_GAP =
            new RestoreReport(List.of(), List.of("No gap is open, so there is nothing to recover"), true);

    private final RecoveryContext context;
    private final GapWatch watch;
    private final Trial trial;
    private final Instant startedAt;
    private final Lock restoring = new ReentrantLock();
    private volatile @Nullable RestoredSagas sagas;

    public JournalRecovery(RecoveryContext context, GapWatch watch, Trial trial) {
        this.context = context;
        this.watch = watch;
        this.trial = trial;
        startedAt = context.clock().instant();
    }

    /** Call it before the service starts. The sagas publish through parts that are created after this one. */
    public void useSagas(RestoredSagas restored) {
        sagas = restored;
    }

    @Override
    public RestoreReport planRestore(Instant snapshot) throws SQLException, IOException, InterruptedException {
        RestorePlan plan = plan(snapshot);
        if (plan == null) {
            return NO_GAP;
        }
        Tally events = plan.comparison().count();
        return plan.report(events, List.of(), plan.isComplete(events));
    }

    @Override
    public RestoreReport recoverRestore(Instant snapshot, String actor)
            throws SQLException, IOException, InterruptedException {
        requireActor(actor);
        // An operator repeats the call after a proxy's timeout, while the first one still runs.
        restoring.lockInterruptibly();
        try {
            RestorePlan plan = plan(snapshot);
            return plan == null
                    ? NO_GAP
                    : new RestoreRun(context, watch, Objects.requireNonNull(sagas), plan, actor).run();
        } finally {
            restoring.unlock();
        }
    }

    /** Returns null if no gap is open. */
    private @Nullable RestorePlan plan(Instant snapshot) throws SQLException, IOException, InterruptedException {
        watch.awaitDecision(FIRST_CHECK);
        MarkerRow row = context.row().orElse(null);
        if (row != null && row.gap() != null) {
            return new RestorePlan(context, watch, Objects.requireNonNull(sagas), row, snapshot);
        }
        // A dismissal ends the hold only at the next check, so the hold alone does not show a gap that is still to
        // come.
        if (watch.marker() == null && watch.holdsQueues()) {
            throw new IOException("the service has not compared its database with the broker yet");
        }
        return null;
    }

    @Override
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

    @Override
    public Forecast forecast() throws SQLException, IOException, InterruptedException {
        var forecast = new Forecaster(trial);
        MarkerRow row = context.row().orElse(null);
        if (row == null || row.gap() == null) {
            return forecast.result(List.of());
        }
        Comparison comparison = comparison(row);
        comparison.run(-1, batch -> tryFirst(batch, forecast));
        return forecast.result(comparison.tally().warnings());
    }

    @Override
    public Forecast forecast(RecoveryPeriod period) throws SQLException, IOException, InterruptedException {
        return forecastPeriod(PeriodSelection.of(context, period, Set.of(), startedAt));
    }

    @Override
    public Forecast forecast(RecoveryPeriod period, Set<String> types)
            throws SQLException, IOException, InterruptedException {
        return forecastPeriod(PeriodSelection.of(context, period, required(types), startedAt));
    }

    private Forecast forecastPeriod(PeriodSelection period) throws SQLException, IOException, InterruptedException {
        var forecast = new Forecaster(trial);
        Comparison comparison = comparison(period);
        comparison.run(-1, batch -> tryFirst(batch, forecast));
        Result result = comparison.tally().result();
        var warnings = new ArrayList<String>();
        result.deliveredByHandler()
                .forEach((name, count) -> warnings.add("Events that %s would get: %s".formatted(name, count)));
        warnings.addAll(result.warnings());
        return forecast.result(warnings);
    }

    private boolean tryFirst(Comparison.Batch batch, Forecaster forecast) throws SQLException, InterruptedException {
        Instant now = context.clock().instant();
        var letters = batch.missing().stream()
                .limit(MOST_FORECAST - forecast.matching())
                .map(it -> it.asDeadLetter(now))
                .toList();
        forecast.run(letters, it -> false);
        // Later events can add warnings.
        return true;
    }

    @Override
    public Result recover(RecoveryPeriod period, String actor) throws SQLException, IOException, InterruptedException {
        requireActor(actor);
        return deliver(PeriodSelection.of(context, period, Set.of(), startedAt), actor);
    }

    @Override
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

    @Override
    public boolean recover(UUID gap, String actor) throws SQLException {
        return decide(true, gap, actor);
    }

    @Override
    public boolean dismiss(UUID gap, String actor) throws SQLException {
        return decide(false, gap, actor);
    }

    @Override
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

    @Override
    public void reportLostBroker(String actor) throws SQLException {
        requireActor(actor);
        new StoredGap(context.database(), context.table().service()).holdForNewBroker(actor);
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
