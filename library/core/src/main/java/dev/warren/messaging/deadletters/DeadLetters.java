package dev.warren.messaging.deadletters;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Lists, edits, redrives and discards the dead letters of a service: the messages that it could not handle. Warren
 * moves them from the dead-letter queue to a database table, where they are <em>parked</em> until an operator redrives
 * (sends again) or discards them. Obtain an instance from {@link dev.warren.Warren#deadLetters()}.
 *
 * <p>Each action is committed together with its {@linkplain #auditLog audit log} entry. A redriven message is sent
 * through the outbox with its original id, so it survives a crash and the inbox still detects duplicates. Methods that
 * declare {@link SQLException} block on the database and throw it if the database is unavailable. Thread-safe.
 *
 * <p>If a dead letter has a character that the database's encoding lacks, its texts have JSON escapes for everything
 * but ASCII, and a filter must match those.
 *
 * @since 0.1.0
 */
public interface DeadLetters {

    /** The maximum number of body bytes in a dead letter that {@link #find} and the other methods return. */
    int SHOWN = 64 * 1024;

    /**
     * Returns the number of parked dead letters, up to 10,000, without blocking. The count is refreshed about once per
     * second, or within 30 seconds while it is large, or while it is zero and this instance stores no dead letter.
     */
    long parked();

    /**
     * Returns one page of matching dead letters, newest first. The results have no body, and their only message
     * property is the correlation id; use {@link #find} for the details.
     *
     * @param below the id of the last dead letter on the previous page, or empty for the first page
     * @param limit the maximum number of results
     */
    List<DeadLetter> list(Filter filter, Optional<UUID> below, int limit) throws SQLException;

    /**
     * Returns a dead letter with its properties and at most the first {@value #SHOWN} bytes of its body.
     *
     * @throws RefusedException if there is no dead letter with this id
     */
    DeadLetter find(UUID id) throws SQLException;

    /**
     * Like {@link #find}, with the message id, type, properties and body from before the first {@link #edit}. Returns
     * empty if the dead letter was not edited.
     */
    Optional<DeadLetter> original(UUID id) throws SQLException;

    /** Returns the actions that were performed on a dead letter, oldest first. */
    List<Audit.Entry> auditLog(UUID id) throws SQLException;

    /**
     * Sends a parked message back to the handler or decider that failed. Returns when the message is in the outbox,
     * without waiting for it to be handled. If it fails again, it is parked again without retries.
     *
     * <p>An event of this service that the broker refused is published to its original exchange and routing key
     * instead. It counts as handled when the broker confirms it.
     *
     * @param force whether to redrive a message that is older than the inbox's retention period, in which case the
     *     inbox cannot detect that a duplicate was already handled
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, has a truncated body, has a message id
     *     that its handler has already handled or skipped, or is too old and {@code force} is false
     */
    DeadLetter redrive(UUID id, boolean force, String actor) throws SQLException;

    /**
     * Changes the body, id, type or headers of a parked message. The message stays parked until it is redriven.
     * The {@linkplain #original original} is kept until retention or an erasure deletes the dead letter.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, no longer has the edit's version, or
     *     would become identical to another dead letter, or if the edit has an invalid value
     */
    DeadLetter edit(UUID id, Edit edit, String actor) throws SQLException;

    /**
     * Undoes all edits of a parked message.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, or has no {@link #original}
     */
    DeadLetter revert(UUID id, String actor) throws SQLException;

    /**
     * Discards a parked message, so that it is never handled, and releases any ordered events that were waiting for it.
     * The dead letter remains in the table until its retention period ends, and can be {@linkplain #restore restored}.
     *
     * @param reason why the message is discarded, for the audit log
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist or is not parked
     */
    DeadLetter discard(UUID id, String reason, String actor) throws SQLException;

    /**
     * Parks a discarded message again, so that it can be edited or redriven. If it is an ordered event whose
     * successor has not been handled yet, the successor waits for it again.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist or is not discarded
     */
    DeadLetter restore(UUID id, String actor) throws SQLException;

    /**
     * Starts a bulk redrive of all parked dead letters that match, oldest first, and returns without waiting for it.
     * Follow its progress with {@link #findRedrive}.
     *
     * <p>It sends one message, then ten, then the rest at {@code messaging.dead-letters.redrive-rate} (default 50 per
     * second). Once a message has failed again, the remaining ones are {@linkplain #forecast(Filter) forecast} before they
     * are sent, and those that would fail stay parked. The redrive stops when ten more messages have failed nevertheless,
     * when none is handled or parked for a minute, or when this instance stops or crashes; the unsent messages stay parked.
     *
     * @param force see {@link #redrive(UUID, boolean, String)}
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if another bulk redrive is running in any instance of the service
     */
    Redrive redrive(Filter filter, boolean force, String actor) throws SQLException;

    /**
     * Predicts the result of redriving the parked dead letters that match, and blocks until all have been tried. The
     * service's handlers or decider process them, oldest first, in transactions that are rolled back.
     *
     * <p>No event is published and no effect of a decider is performed, but anything that a handler does outside its
     * transaction does happen. Non-transactional handlers are not called. Do not call this method from a handler.
     *
     * <p>Rate limits do not apply, and constraints that are deferred to the commit are not checked. Messages that
     * compete, as for limited stock, can succeed in different transactions and still fail in the redrive. A dead letter
     * that is older than the inbox's retention period counts as failing.
     *
     * @throws SQLException if the database is unavailable, or a group of up to 100 messages takes more than 60 seconds
     */
    default Forecast forecast(Filter filter) throws SQLException, InterruptedException {
        return forecast(filter, false);
    }

    /**
     * Like {@link #forecast(Filter)}, for a redrive with or without {@code force}.
     *
     * @param force see {@link #redrive(UUID, boolean, String)}
     */
    Forecast forecast(Filter filter, boolean force) throws SQLException, InterruptedException;

    /**
     * Returns the current progress of a bulk redrive.
     *
     * @throws RefusedException if there is no redrive with this id
     */
    Redrive findRedrive(UUID id) throws SQLException;

    /** Returns the latest bulk redrives, newest first. One whose instance has crashed is stopped after two minutes. */
    List<Redrive> redrives(int limit) throws SQLException;

    /**
     * Stops a bulk redrive in whichever instance it runs, after its current message. The messages that it has sent are
     * still handled, and the others stay parked. Does nothing if the redrive has ended.
     *
     * @param actor who performs the action, for the redrive's outcome
     * @throws RefusedException if there is no redrive with this id
     */
    Redrive stopRedrive(UUID id, String actor) throws SQLException;
}
