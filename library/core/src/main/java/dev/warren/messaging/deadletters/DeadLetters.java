package dev.warren.messaging.deadletters;

import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.deadletters.DeadLetterActions;
import dev.warren.internal.deadletters.DeadLetterRows;
import dev.warren.internal.deadletters.DeadLetterStore;
import dev.warren.internal.deadletters.DeadQueueDrain;
import dev.warren.internal.deadletters.Redrives;
import dev.warren.internal.events.Message;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Lists, edits, redrives and discards the dead letters of a service: the messages that it could not handle. Warren
 * moves them from the dead-letter queue to a database table, where they are <em>parked</em> until an operator redrives
 * (sends again) or discards them. Obtain an instance from {@link dev.warren.Warren#deadLetters()}.
 *
 * <p>Each action is committed together with its {@linkplain #auditLog audit log} entry. A redriven message is sent
 * through the outbox with its original id, so it survives a crash and the inbox still detects duplicates. Methods that
 * declare {@link SQLException} block on the database and throw it if the database is unavailable. Thread-safe.
 *
 * @since 0.1.0
 */
public final class DeadLetters implements AutoCloseable {

    /**
     * The settings for dead letters.
     *
     * @param inboxKeeps how long the inbox keeps the ids of handled messages
     * @param redriveRate the maximum number of messages per second in a bulk redrive
     * @param privacy defines which dead letters are deleted when a person's data is erased
     */
    public record Settings(Duration inboxKeeps, int redriveRate, Privacy privacy) {}

    /** The maximum number of body bytes in a dead letter that {@link #find} and the other methods return. */
    public static final int SHOWN = MessageSize.FIRST_PART;

    public final DeadLetterStore store;
    public final DeadLetterActions actions;
    public final Redrives redrives;
    private volatile @Nullable DeadQueueDrain drain;

    /**
     * Called by Warren; applications use {@link dev.warren.Warren#deadLetters()}.
     *
     * @param relay sends messages after they are committed to the outbox; must not block
     * @hidden
     */
    public DeadLetters(
            Participant participant,
            DataSource database,
            Consumer<List<Message>> relay,
            Forecast.Trial trial,
            Settings settings,
            Clock clock) {
        store = new DeadLetterStore(participant, database, settings.privacy(), clock);
        actions = new DeadLetterActions(store, relay, trial, settings);
        redrives = new Redrives(store, actions, settings.redriveRate(), clock);
    }

    /**
     * Starts moving messages from the dead-letter queue to the table, in the background. Called by Warren.
     *
     * @hidden
     */
    public void start(ReconnectingConnection consuming) {
        start(consuming, () -> false, () -> false);
    }

    /**
     * Like the other {@code start} method, but polls the database less often while {@code isIdle} returns true,
     * and takes no message while {@code isHeld} does.
     *
     * @hidden
     */
    public void start(ReconnectingConnection consuming, BooleanSupplier isIdle, BooleanSupplier isHeld) {
        var started = new DeadQueueDrain(consuming, store.participant.deadQueue(), store, isIdle);
        drain = started;
        started.start(isHeld);
    }

    /**
     * Lets a bulk redrive report that it waits for a paused handler. Called by Warren.
     *
     * @hidden
     */
    public void observePauses(Supplier<Set<String>> handlers) {
        redrives.paused = handlers;
    }

    /**
     * Returns the number of parked dead letters, up to 10,000, without blocking. The count is refreshed about once per
     * second, or within 30 seconds while it is large, or while it is zero and this instance stores no dead letter.
     */
    public long parked() {
        return store.parked();
    }

    /**
     * Moves a message that the broker cannot take from the outbox to the dead letters, whole. Called by Warren.
     *
     * @hidden
     */
    public static void park(
            Connection transaction, Participant service, Privacy privacy, UUID id, String reason, Instant now)
            throws SQLException {
        DeadLetterStore.park(transaction, service, privacy, id, reason, now);
    }

    /**
     * Parks the redriven dead letters again that are not handled yet. Called by Warren when they may have been lost.
     *
     * @hidden
     */
    public static void parkRedriven(Connection transaction, Participant service) throws SQLException {
        parkRedriven(transaction, service, null, Set.of());
    }

    /**
     * Like the other method, for one handler unless that is null, and for some types unless they are empty.
     *
     * @hidden
     */
    public static void parkRedriven(
            Connection transaction, Participant service, @Nullable String handler, Set<String> types)
            throws SQLException {
        new DeadLetterRows(service).parkRedriven(transaction, handler, types);
    }

    /**
     * Describes the erasures that have not reached all dead letters, without blocking. Called by Warren.
     *
     * @hidden
     */
    public Optional<String> unfinishedErasures() {
        return store.unfinishedErasures();
    }

    /**
     * Returns one page of matching dead letters, newest first. The results have no body, and their only message
     * property is the correlation id; use {@link #find} for the details.
     *
     * @param below the id of the last dead letter on the previous page, or empty for the first page
     * @param limit the maximum number of results
     */
    public List<DeadLetter> list(Filter filter, Optional<UUID> below, int limit) throws SQLException {
        return store.settled(transaction -> store.rows.list(transaction, filter, below, limit));
    }

    /**
     * Returns a dead letter with its properties and at most the first {@value #SHOWN} bytes of its body.
     *
     * @throws RefusedException if there is no dead letter with this id
     */
    public DeadLetter find(UUID id) throws SQLException {
        return store.find(id);
    }

    /**
     * Like {@link #find}, with the message id, type, properties and body from before the first {@link #edit}. Returns
     * empty if the dead letter was not edited.
     */
    public Optional<DeadLetter> original(UUID id) throws SQLException {
        return Sql.transact(store.database, transaction -> store.rows.original(transaction, id, SHOWN));
    }

    /** Returns the actions that were performed on a dead letter, oldest first. */
    public List<Audit.Entry> auditLog(UUID id) throws SQLException {
        return Audit.of(store.database, id);
    }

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
    public DeadLetter redrive(UUID id, boolean force, String actor) throws SQLException {
        return actions.redrive(id, force, actor);
    }

    /**
     * Changes the body, id, type or headers of a parked message. The message stays parked until it is redriven.
     * The {@linkplain #original original} is kept until retention or an erasure deletes the dead letter.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, no longer has the edit's version, or
     *     would become identical to another dead letter, or if the edit has an invalid value
     */
    public DeadLetter edit(UUID id, Edit edit, String actor) throws SQLException {
        return actions.edit(id, edit, actor);
    }

    /**
     * Undoes all edits of a parked message.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, or has no {@link #original}
     */
    public DeadLetter revert(UUID id, String actor) throws SQLException {
        return actions.revert(id, actor);
    }

    /**
     * Discards a parked message, so that it is never handled, and releases any ordered events that were waiting for it.
     * The dead letter remains in the table until its retention period ends, and can be {@linkplain #restore restored}.
     *
     * @param reason why the message is discarded, for the audit log
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist or is not parked
     */
    public DeadLetter discard(UUID id, String reason, String actor) throws SQLException {
        return actions.discard(id, reason, actor);
    }

    /**
     * Parks a discarded message again, so that it can be edited or redriven. If it is an ordered event whose
     * successor has not been handled yet, the successor waits for it again.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist or is not discarded
     */
    public DeadLetter restore(UUID id, String actor) throws SQLException {
        return actions.restore(id, actor);
    }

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
    public Redrive redrive(Filter filter, boolean force, String actor) throws SQLException {
        return redrives.start(store.parkedIds(filter), force, actor);
    }

    /**
     * Predicts the result of redriving the parked dead letters that match, and blocks until all have been tried. The
     * service's handlers or decider process them, oldest first, in transactions that are rolled back.
     *
     * <p>No event is published and no effect of a decider is performed, but anything that a handler does outside its
     * transaction does happen. Non-transactional handlers are not called. Do not call this method from a handler.
     *
     * @throws SQLException if the database is unavailable, or a group of up to 100 messages takes more than 60 seconds
     */
    public Forecast forecast(Filter filter) throws SQLException, InterruptedException {
        return forecast(filter, false);
    }

    /**
     * Like {@link #forecast(Filter)}, for a redrive with or without {@code force}.
     *
     * @param force see {@link #redrive(UUID, boolean, String)}
     */
    public Forecast forecast(Filter filter, boolean force) throws SQLException, InterruptedException {
        return actions.forecast(store.parkedIds(filter), force);
    }

    /**
     * Returns the current progress of a bulk redrive.
     *
     * @throws RefusedException if there is no redrive with this id
     */
    public Redrive findRedrive(UUID id) throws SQLException {
        return redrives.find(id);
    }

    /** Returns the latest bulk redrives, newest first. One whose instance has crashed is stopped after two minutes. */
    public List<Redrive> redrives(int limit) throws SQLException {
        return redrives.latest(limit);
    }

    /**
     * Stops a bulk redrive in whichever instance it runs, after its current message. The messages that it has sent are
     * still handled, and the others stay parked. Does nothing if the redrive has ended.
     *
     * @param actor who performs the action, for the redrive's outcome
     * @throws RefusedException if there is no redrive with this id
     */
    public Redrive stopRedrive(UUID id, String actor) throws SQLException {
        return redrives.stop(id, actor);
    }

    /**
     * Stops reading the dead-letter queue, and stops a running bulk redrive after its current message. Called by
     * Warren.
     */
    @Override
    public void close() throws InterruptedException {
        redrives.close();
        DeadQueueDrain started = drain;
        if (started != null) {
            started.close();
        }
    }
}
