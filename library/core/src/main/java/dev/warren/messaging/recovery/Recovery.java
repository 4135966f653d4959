package dev.warren.messaging.recovery;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.recovery.Gap.Cause;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;

/**
 * Shows and recovers the events that a service lacks after a restore, a fail-over or a move to another broker. Obtain it
 * from {@link dev.warren.Warren#recovery()}. A service has at most one {@link Gap}, which all its instances share. All
 * methods block on the database. Thread-safe.
 *
 * {@snippet :
 * Gap gap = warren.recovery().gap().orElseThrow();
 * System.out.println(gap + "\n" + warren.recovery().forecast());
 * warren.recovery().recover(gap.id(), "alice");
 * }
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public final class Recovery {

    private final RecoveryContext context;
    private final GapWatch watch;
    private final Forecast.Trial trial;

    /**
     * Called by Warren.
     *
     * @hidden
     */
    @ApiStatus.Internal
    public Recovery(RecoveryContext context, GapWatch watch, Forecast.Trial trial) {
        this.context = context;
        this.watch = watch;
        this.trial = trial;
    }

    /**
     * Compares the journal with the database, and changes nothing. A long journal can take minutes.
     *
     * @return empty if no gap is open; the journal is not read then
     * @throws IOException if the broker or the journal is unavailable
     */
    public Optional<Gap> gap() throws SQLException, IOException, InterruptedException {
        MarkerRow row = context.row().orElse(null);
        if (row == null || row.gap() == null || row.gap().cause() == null) {
            return Optional.empty();
        }
        Map<String, Long> depths = context.depths();
        Tally tally = new Comparison(context, row, JournalPart.untilNow(context)).count();
        if (!watch.canResolve(row.gap())) {
            tally.unknown("This instance may not use the new broker, so ask one that does");
        }
        return Optional.of(tally.toGap(row.gap(), row.gap().cause(), depths));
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
        if (row != null && row.gap() != null) {
            new Comparison(context, row, JournalPart.untilNow(context)).run(-1, forecast);
        }
        return forecast.result();
    }

    /**
     * Approves the delivery of the missing events, and returns at once. Any running instance delivers them in the
     * background, continues after a crash, and then closes the gap. Each event reaches only the handlers that lack it.
     * They run as for a new event, so they may repeat an email, and they publish their events again with new ids.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    public boolean recover(UUID gap, String actor) throws SQLException {
        return decide("RECOVERED", gap, actor, it -> context.table().approve(it, gap, actor));
    }

    /**
     * Closes the gap and delivers nothing more. No later recovery delivers an event from before the gap was noticed.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    public boolean dismiss(UUID gap, String actor) throws SQLException {
        return decide("DISMISSED", gap, actor, it -> context.table().dismiss(it, gap));
    }

    /**
     * Opens a gap for a loss that Warren cannot notice, such as a purged queue, or widens the open one. It waits for
     * {@link #recover}, and closes if nothing is missing.
     *
     * @param since the comparison includes at least the events that were published from this time on
     */
    public void suspect(Instant since) throws SQLException {
        Instant start = Collections.max(List.of(since, Instant.EPOCH));
        Sql.transact(context.database(), transaction -> {
            MarkerRow row = context.table().lock(transaction);
            context.table().open(transaction, row, new MarkerRow.Finding(Cause.REQUESTED, true), start, null, Set.of());
            context.parkRedriven(transaction);
            return row;
        });
        watch.changed();
    }

    private boolean decide(String action, UUID gap, String actor, Sql.Work<Boolean> change) throws SQLException {
        if (actor.isBlank() || actor.equals(GapResolver.AUTOMATIC)) {
            throw new IllegalArgumentException("actor must name who has decided, but was '%s'".formatted(actor));
        }
        boolean isChanged = Sql.transact(context.database(), transaction -> {
            var open = context.table().lock(transaction).gap();
            if (open == null || !change.in(transaction)) {
                return false;
            }
            context.table().audit(transaction, action, gap, actor);
            return true;
        });
        watch.changed();
        return isChanged;
    }
}
