package dev.warren.messaging.recovery;

import dev.warren.messaging.deadletters.Forecast;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Shows and recovers the events that a service lacks after a restore, a fail-over or a move to another broker. Obtain it
 * from {@link dev.warren.Warren#recovery()}. A service has at most one {@link Gap}, which all its instances share. All
 * methods block on the database. Thread-safe.
 *
 * @since 0.1.0
 */
public interface Recovery {

    /**
     * What the recovery of a period has done.
     *
     * @param warnings what is unknown, left out or repeated, as in {@link Gap#unknown}
     */
    record Result(Map<String, Long> deliveredByHandler, List<String> warnings) {}

    /**
     * Returns what {@link #recoverRestore} would do now, and what it would leave to the operator. It changes nothing,
     * runs no handler, and throws as that method does.
     */
    RestoreReport planRestore(Instant snapshot) throws SQLException, IOException, InterruptedException;

    /**
     * Repairs a service whose database was restored. Call it on one instance, after {@link
     * dev.warren.Warren#awaitBroker}, while the service holds its work. It cancels the sagas that had provably failed,
     * parks the delayed events that had started a saga, and delivers the missing events in the journal's order. It leaves
     * out the service's own events from the lost period, and removes them from its queues.
     *
     * <p>It blocks until the events are handled, or their handlers have made no progress for a minute. It then closes the
     * gap, unless events are unknown or sagas have to be compared. It does nothing if no gap is open.
     *
     * <p>After a failure or a crash, call it again. It replaces the copies that an interrupted call has left in the held
     * queues. Once the events are in the queues, a further call delivers nothing, and only waits for them. The audit log
     * gets {@code RECOVERED} first, and {@code RECOVERY_COMPLETED} when the events are in the queues.
     *
     * @param snapshot the time to which the database was restored
     * @param actor who has decided it, for the audit log
     * @throws IllegalArgumentException if the database cannot be that of the snapshot
     * @throws IllegalStateException if the gap is not that of a restore, another database uses the queues, or this
     *     instance lacks a saga or an erasure rule. Nothing is changed then
     * @throws IOException if the broker or the journal is unavailable, or the gap has changed during the call
     */
    RestoreReport recoverRestore(Instant snapshot, String actor) throws SQLException, IOException, InterruptedException;

    /**
     * Compares the journal with the database, and changes nothing. A long journal can take minutes.
     *
     * @return empty if no gap is open; the journal is not read then
     * @throws IOException if the broker or the journal is unavailable
     */
    Optional<Gap> gap() throws SQLException, IOException, InterruptedException;

    /**
     * Runs the handlers on the first 1,000 missing events in transactions that are rolled back, as
     * {@link dev.warren.messaging.deadletters.DeadLetters#forecast} does. Non-transactional handlers are skipped. A
     * rollback does not undo a call that a transactional handler makes to another system.
     *
     * @throws IOException if the broker or the journal is unavailable
     */
    Forecast forecast() throws SQLException, IOException, InterruptedException;

    /** Like {@link #forecast()}, for a period. Its warnings count what each handler would get, and would not get. */
    Forecast forecast(RecoveryPeriod period) throws SQLException, IOException, InterruptedException;

    /** Like {@link #forecast(RecoveryPeriod)}, for what {@link #recover(RecoveryPeriod, Set, String)} would deliver. */
    Forecast forecast(RecoveryPeriod period, Set<String> types) throws SQLException, IOException, InterruptedException;

    /**
     * Delivers the events of a period that are not handled, waiting, parked or erased, and blocks until they are in the
     * outbox. It includes dismissed events, and those from before a handler was added. It needs no gap, and closes no
     * known loss. The result counts the events that it has to leave out. After a failure or a crash, call it again.
     * It releases the queues that a gap holds, but delayed events and deadlines wait until that gap ends.
     * The audit log gets {@code RECOVERED} first, and then {@code RECOVERY_COMPLETED} or {@code RECOVERY_FAILED}.
     *
     * <p>It leaves out events that are replayed, unreadable or older than the inbox, that have no running handler, or
     * that are ordered and would come too late. Correct the subjects of those ordered events by hand. It parks the
     * redriven dead letters that are not handled yet again. A non-transactional handler can run twice for an event that
     * is also still in its queue.
     *
     * <p>It also leaves out the service's own events whose work seems undone, because the inbox has no row for their
     * cause from that time. The events of a non-transactional handler can wrongly seem so, unless the period selects
     * types and ends before this instance started. The recovery of the gap delivers them, together with the undone
     * events that no handler has caused.
     *
     * <p>A service can still receive both the old and the new copy of its own event, with different ids. That happens
     * if a queue was kept, another handler had handled the cause before the backup, a saga published it after a call, a
     * deadline or a repair, or a gap is recovered afterwards. Make such handlers idempotent by a business key.
     *
     * @param actor who has decided it, for the audit log
     * @throws IllegalArgumentException if no running instance has the period's handler, or it begins in the future
     * @throws IllegalStateException if this instance has no handler, or lacks another one's erasure rule
     * @throws IOException if the broker or the journal is unavailable
     */
    Result recover(RecoveryPeriod period, String actor) throws SQLException, IOException, InterruptedException;

    /**
     * Like {@link #recover(RecoveryPeriod, String)}, for only some event types. After a restore, end the period of the
     * service's own types at the snapshot, because their later events describe undone work.
     *
     * <p>The warning that events from after the backup describe lost work does not apply if the period ends at the
     * snapshot.
     *
     * @param types names as they were published, such as {@code order.placed.v1}; list each version
     * @throws IllegalArgumentException also if there is no type, or the period's handlers do not consume one of them
     */
    Result recover(RecoveryPeriod period, Set<String> types, String actor)
            throws SQLException, IOException, InterruptedException;

    /**
     * Approves the delivery of the missing events, and returns at once. Any running instance delivers them in the
     * background, and continues after a crash. The gap then closes, unless events are left out or unknown:
     * such a gap needs {@link #dismiss}. Each event reaches only the handlers that lack it.
     * They run as for a new event, so they may repeat an email, and they publish their events again with new ids.
     * Held queues are released after the delivery, and delayed events and deadlines when its events are handled.
     * Unlike the recovery of a period, it delivers ordered events that come too late, and leaves out the events from
     * before a handler was added. After a restore, call {@link #recoverRestore} instead.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    boolean recover(UUID gap, String actor) throws SQLException;

    /**
     * Closes the gap, releases the work that it holds, and delivers nothing more. Unless its events were delivered, no
     * later gap includes an event from before this one was noticed. The recovery of a {@link RecoveryPeriod} still
     * delivers those.
     *
     * @param actor who has decided it, for the audit log
     * @return false if this gap is closed or has grown; call {@link #gap} again
     */
    boolean dismiss(UUID gap, String actor) throws SQLException;

    /**
     * Opens a gap for a loss that Warren cannot notice, such as a purged queue, or widens the open one. It waits for
     * {@link #recover}, and closes if nothing is missing or unknown. After you purge a queue on purpose, call this and
     * then {@link #dismiss}, so that no later gap includes the purged events.
     *
     * @param since the comparison includes at least the events that were published from this time on
     */
    void suspect(Instant since) throws SQLException;

    /**
     * Opens a gap that holds delayed events and deadlines, so that none fires before you have repaired the loss of a
     * broker. It needs no broker. Call it, and restart all instances, before they can reach the new one. {@link #dismiss}
     * ends the hold.
     *
     * @param actor who has decided it, for the audit log
     */
    void reportLostBroker(String actor) throws SQLException;
}
