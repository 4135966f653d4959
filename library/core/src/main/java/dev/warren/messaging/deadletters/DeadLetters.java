package dev.warren.messaging.deadletters;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import com.fasterxml.uuid.Generators;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.database.GaugeCount;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Audit.Action;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import dev.warren.messaging.erasure.ErasedEvents;
import dev.warren.messaging.erasure.ErasedLetters;
import dev.warren.messaging.erasure.Erasures;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.ordering.Turns;
import dev.warren.messaging.outbox.Outbox;
import dev.warren.messaging.outbox.WireProperties;
import dev.warren.messaging.retry.FailedMessages;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;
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
@API(status = STABLE)
public final class DeadLetters implements AutoCloseable {

    /**
     * The settings for dead letters.
     *
     * @param inboxKeeps how long the inbox keeps the ids of handled messages
     * @param redriveRate the maximum number of messages per second in a bulk redrive
     * @param privacy defines which dead letters are deleted when a person's data is erased
     */
    public record Settings(Duration inboxKeeps, int redriveRate, Privacy privacy) {}

    private interface Deed {
        void about(DeadLetter letter, Connection transaction) throws SQLException;
    }

    /** The maximum number of body bytes in a dead letter that {@link #find} and the other methods return. */
    public static final int SHOWN = MessageSize.FIRST_PART;

    /** So few are cheap to count, and an operator sees the result of a restore at once. */
    private static final int ALWAYS_COUNTED = 100;

    private final Participant participant;
    private final DataSource database;
    private final Consumer<List<Message>> relay;
    private final Forecast.Trial trial;
    private final Settings settings;
    private final Clock clock;
    private final DeadLetterRows rows;
    private final UnpublishedEvents unpublished;
    private final Outbox outbox = new Outbox();
    private final Erasures erasures;
    private volatile @Nullable Drain drain;
    private final Redrives redrives;
    private final GaugeCount gauge = new GaugeCount();
    private volatile long parked;
    private volatile Optional<String> unfinishedErasures = Optional.empty();

    /**
     * Called by Warren; applications use {@link dev.warren.Warren#deadLetters()}.
     *
     * @param relay sends messages after they are committed to the outbox; must not block
     * @hidden
     */
    @API(status = API.Status.INTERNAL)
    public DeadLetters(
            Participant participant,
            DataSource database,
            Consumer<List<Message>> relay,
            Forecast.Trial trial,
            Settings settings,
            Clock clock) {
        this.trial = trial;
        this.rows = new DeadLetterRows(participant);
        this.unpublished = new UnpublishedEvents(participant);
        this.participant = participant;
        this.database = database;
        this.relay = relay;
        this.settings = settings;
        this.erasures = new Erasures(settings.privacy());
        this.clock = clock;

        this.redrives = new Redrives(this, database, settings.redriveRate(), clock);
    }

    /**
     * Starts moving messages from the dead-letter queue to the table, in the background. Called by Warren.
     *
     * @hidden
     */
    @API(status = API.Status.INTERNAL)
    public void start(Link consuming) {
        start(consuming, () -> false);
    }

    /**
     * Like the other {@code start} method, but polls the database less often while {@code isIdle} returns true.
     *
     * @hidden
     */
    @API(status = API.Status.INTERNAL)
    public void start(Link consuming, BooleanSupplier isIdle) {
        var started = new Drain(consuming, participant.deadQueue(), this, isIdle);
        drain = started;
        started.start();
    }

    /**
     * Returns the number of parked dead letters, up to 10,000, without blocking. The count is refreshed about once per
     * second, or within 30 seconds while it is large, or while it is zero and this instance stores no dead letter.
     */
    public long parked() {
        return parked;
    }

    void store(List<Delivery> deliveries) throws SQLException {
        Sql.transact(database, transaction -> {
            erasures.holdOff(transaction);
            for (Delivery delivery : deliveries) {
                store(transaction, rows, erasures, DeadLetter.of(Erasures.searchable(delivery), now()), true, now());
            }
            unfinishedErasures = ErasedLetters.unfinished(transaction);
            return deliveries.size();
        });
    }

    /**
     * Moves a message that the broker cannot take from the outbox to the dead letters, whole. Called by Warren.
     *
     * @hidden
     */
    @API(status = INTERNAL)
    public static void park(
            Connection transaction, Participant service, Privacy privacy, UUID id, String reason, Instant now)
            throws SQLException {
        var erasures = new Erasures(privacy);
        erasures.holdOff(transaction);
        Optional<Message> message = new Outbox().remove(transaction, id);
        if (message.isPresent()) {
            var delivery = new UnpublishedEvents(service).toDeadLetter(message.get(), reason, now);
            var letter = DeadLetter.of(Erasures.searchable(delivery), now);
            store(transaction, new DeadLetterRows(service), erasures, letter, false, now);
        }
    }

    private static void store(
            Connection transaction,
            DeadLetterRows rows,
            Erasures erasures,
            DeadLetter received,
            boolean mayBeRepeat,
            Instant now)
            throws SQLException {
        DeadLetter letter = received.storableIn(transaction);
        byte[] properties = WireProperties.write(letter.properties());
        if (!erasures.mustForget(transaction, letter.messageId(), letter.type(), properties, letter.body(), now)) {
            rows.store(transaction, letter, mayBeRepeat);
        } else if (ErasedEvents.isOrdered(properties)) {
            ErasedEvents.finish(transaction, letter.handler(), letter.messageId(), now);
        }
    }

    /**
     * Parks the redriven dead letters again that are not handled yet. Called by Warren when they may have been lost.
     *
     * @hidden
     */
    @ApiStatus.Internal
    public static void parkRedriven(Connection transaction, Participant service) throws SQLException {
        new DeadLetterRows(service).parkRedriven(transaction);
    }

    /** Finds out what became of those that were redriven. */
    void settle() throws SQLException {
        unfinishedErasures = settled(transaction -> {
            if (gauge.isDue() || parked < ALWAYS_COUNTED) {
                parked = rows.count(transaction, Status.PARKED);
                gauge.counted(parked, Duration.ZERO);
            }
            return ErasedLetters.unfinished(transaction);
        });
    }

    /**
     * Describes the erasures that have not reached all dead letters, without blocking. Called by Warren.
     *
     * @hidden
     */
    @ApiStatus.Internal
    public Optional<String> unfinishedErasures() {
        return unfinishedErasures;
    }

    /** Returns whether it has searched a page. */
    boolean continueErasures() throws SQLException {
        return unfinishedErasures.isPresent()
                && Sql.transact(database, it -> new ErasedLetters(settings.privacy()).continueSearch(it, now()));
    }

    /** Leaves out the dead letters that were deleted. */
    Map<UUID, Status> statuses(List<UUID> ids) throws SQLException {
        return settled(transaction -> rows.statuses(transaction, ids));
    }

    /** As what became of those that were redriven is known now. */
    private <T> T settled(Sql.Work<T> work) throws SQLException {
        return Sql.transact(database, transaction -> {
            rows.settle(transaction);
            return work.in(transaction);
        });
    }

    /**
     * Returns one page of matching dead letters, newest first. The results have no body, and their only message
     * property is the correlation id; use {@link #find} for the details.
     *
     * @param below the id of the last dead letter on the previous page, or empty for the first page
     * @param limit the maximum number of results
     */
    public List<DeadLetter> list(Filter filter, Optional<UUID> below, int limit) throws SQLException {
        return settled(transaction -> rows.list(transaction, filter, below, limit));
    }

    /**
     * Returns a dead letter with its properties and at most the first {@value #SHOWN} bytes of its body.
     *
     * @throws RefusedException if there is no dead letter with this id
     */
    public DeadLetter find(UUID id) throws SQLException {
        return find(id, SHOWN);
    }

    DeadLetter find(UUID id, int shown) throws SQLException {
        return settled(transaction -> rows.find(transaction, id, shown).orElseThrow(() -> unknown(id)));
    }

    /** Returns the actions that were performed on a dead letter, oldest first. */
    public List<Audit.Entry> auditLog(UUID id) throws SQLException {
        return Audit.of(database, id);
    }

    /** @deprecated Use {@link #auditLog}. */
    @Deprecated
    public List<Audit.Entry> deeds(UUID id) throws SQLException {
        return auditLog(id);
    }

    /**
     * Sends a parked message back to the handler or decider that failed. Returns when the message is in the outbox,
     * without waiting for it to be handled. If it fails again, it is parked again without retries. An unreadable
     * copy of a message that was already handled stays parked.
     *
     * <p>An event of this service that the broker refused is published to its original exchange and routing key
     * instead. It counts as handled when the broker confirms it.
     *
     * @param force whether to redrive a message that is older than the inbox's retention period, in which case the
     *     inbox cannot detect that a duplicate was already handled
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, has a truncated body, or is too old
     *     and {@code force} is false
     */
    public DeadLetter redrive(UUID id, boolean force, String actor) throws SQLException {
        if (settings.privacy().erasedBy().isPresent()
                && Sql.transact(database, it -> new ErasedLetters(settings.privacy()).eraseEarly(it, id, now()))) {
            throw unknown(id);
        }
        var sent = new ArrayList<Message>();
        boolean failsAgain = isUnreadableDuplicate(id);
        DeadLetter redriven = act(id, Action.REDRIVEN, actor, force ? "forced" : null, (letter, transaction) -> {
            requireWhole(letter);
            boolean isUnpublished = unpublished.includes(letter);
            if (isUnpublished) {
                rows.labelUnpublished(transaction, letter);
            } else if (!force) {
                requireRemembered(letter);
            }
            if (isUnpublished || !failsAgain) {
                rows.set(transaction, id, Status.REDRIVEN);
                sent.add(isUnpublished ? UnpublishedEvents.toEvent(letter) : redriven(letter));
                outbox.insert(transaction, sent, now());
            }
        });
        relay.accept(sent);
        return redriven;
    }

    /**
     * A redriven dead letter counts as handled once its id is in the inbox. If the id is there already, a message that fails
     * before the inbox is checked would appear handled until it is parked again. The trial calls no handler for a duplicate.
     */
    private boolean isUnreadableDuplicate(UUID id) throws SQLException {
        List<DeadLetter> duplicate = Sql.transact(database, transaction -> rows.findDuplicate(transaction, id));
        try {
            return !duplicate.isEmpty()
                    && !Forecast.outcome(trial.of(duplicate)).isEmpty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("The thread was interrupted before dead letter " + id + " was redriven", e);
        }
    }

    /**
     * Changes the body, id, type or headers of a parked message. The message stays parked until it is redriven.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist, is not parked, no longer has the edit's version, or
     *     would become identical to another dead letter
     */
    public DeadLetter edit(UUID id, Edit edit, String actor) throws SQLException {
        return act(id, Action.EDITED, actor, null, (letter, transaction) -> {
            if (letter.version() != edit.version()) {
                throw new RefusedException(
                        Reason.CHANGED_MEANWHILE,
                        ("Dead letter %s has changed: it is at version %s, but the edit is based on version "
                                        + "%s. Read it again and repeat the edit")
                                .formatted(id, letter.version(), edit.version()));
            }
            if (!rows.replace(transaction, letter, edit)) {
                throw new RefusedException(
                        Reason.ALIKE,
                        ("Another dead letter already has the message id %s and the same body. Redrive or "
                                        + "discard that one instead")
                                .formatted(edit.messageId().orElse(letter.messageId())));
            }
        });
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
        var successors = new ArrayList<Message>();
        DeadLetter discarded = act(id, Action.DISCARDED, actor, reason, (letter, transaction) -> {
            rows.set(transaction, id, Status.DISCARDED);
            successors.addAll(release(transaction, letter.handler(), List.of(letter.messageId())));
        });
        relay.accept(successors);
        return discarded;
    }

    /**
     * Parks a discarded message again, so that it can be edited or redriven. If it is an ordered event whose
     * successor has not been handled yet, the successor waits for it again. The audit log records this as {@link Action#EDITED}, with a note.
     *
     * @param actor who performs the action, for the audit log
     * @throws RefusedException if the dead letter does not exist or is not discarded
     */
    public DeadLetter restore(UUID id, String actor) throws SQLException {
        settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> unknown(id));
            if (letter.status() != Status.DISCARDED) {
                throw new RefusedException(
                        Reason.CHANGED_MEANWHILE,
                        "Dead letter %s is %s, not DISCARDED. Only a discarded dead letter can be restored"
                                .formatted(id, letter.status()));
            }
            rows.set(transaction, id, Status.PARKED);
            // An instance of an earlier release could not read an audit log that has a new action.
            Audit.write(
                    transaction,
                    letter,
                    new Audit.Entry(Action.EDITED, actor, "Restored after it was discarded", now()));
            return letter;
        });
        settle();
        return find(id);
    }

    int discard(List<UUID> ids, String reason, String actor) throws SQLException {
        var successors = new ArrayList<Message>();
        int count = Sql.transact(database, transaction -> {
            var discarded = rows.discard(transaction, ids, new Audit.Entry(Action.DISCARDED, actor, reason, now()));
            for (var handler : discarded.entrySet()) {
                successors.addAll(release(transaction, handler.getKey(), handler.getValue()));
            }
            return discarded.values().stream().mapToInt(List::size).sum();
        });
        relay.accept(successors);
        return count;
    }

    private List<Message> release(Connection transaction, String handler, List<String> messageIds) throws SQLException {
        var successors =
                new Turns(participant, Recipient.of(participant, handler).name()).release(transaction, messageIds);
        outbox.insert(transaction, successors, now());
        return successors;
    }

    private DeadLetter act(UUID id, Action action, String actor, @Nullable String note, Deed deed) throws SQLException {
        settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> unknown(id));
            if (letter.status() != Status.PARKED) {
                throw new RefusedException(
                        Reason.NOT_PARKED,
                        ("Dead letter %s is %s, not PARKED. Only a parked dead letter can be edited,"
                                        + " redriven or discarded")
                                .formatted(id, letter.status()));
            }
            deed.about(letter, transaction);
            Audit.write(transaction, letter, new Audit.Entry(action, actor, note, now()));
            return letter;
        });
        return find(id);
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
        return redrive(parkedIds(filter), force, actor);
    }

    List<UUID> parkedIds(Filter filter) throws SQLException {
        return Sql.transact(database, transaction -> rows.ids(transaction, filter.parked()));
    }

    String service() {
        return participant.name();
    }

    Redrive redrive(List<UUID> ids, boolean force, String actor) throws SQLException {
        return redrives.start(ids, force, actor);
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
        return forecast(parkedIds(filter), force);
    }

    Forecast forecast(List<UUID> ids, boolean force) throws SQLException, InterruptedException {
        return Forecast.of(ids, rows, database, trial, unpublished, letter -> {
            if (MessageSize.wholeBody(letter.properties()).isPresent()) {
                return Optional.of("the body is truncated and must be edited first");
            }
            return !force
                            && !unpublished.includes(letter)
                            && letter.firstFailedAt().isBefore(now().minus(settings.inboxKeeps()))
                    ? Optional.of("older than the inbox's retention period, so a redrive requires force")
                    : Optional.empty();
        });
    }

    /**
     * Returns the current progress of a bulk redrive.
     *
     * @throws RefusedException if there is no redrive with this id
     */
    public Redrive findRedrive(UUID id) throws SQLException {
        return redrives.find(id);
    }

    private static void requireWhole(DeadLetter letter) {
        MessageSize.wholeBody(letter.properties()).ifPresent(whole -> {
            throw new RefusedException(
                    Reason.INCOMPLETE,
                    ("Dead letter %s cannot be redriven because it holds only the first %s of the message's "
                                    + "%s bytes. Edit it to supply a complete body, or discard it and have the publisher send"
                                    + " a smaller message")
                            .formatted(letter.id(), letter.bodySize(), whole));
        });
    }

    /** A copy of an old message may have been handled so long ago that its id is gone. */
    private void requireRemembered(DeadLetter letter) {
        var forgotten = now().minus(settings.inboxKeeps());
        if (letter.firstFailedAt().isBefore(forgotten)) {
            throw new RefusedException(
                    Reason.OLDER_THAN_INBOX,
                    ("Dead letter %s first failed at %s, but the inbox can only detect duplicates of "
                                    + "messages handled since %s. Check that no copy of this message was already handled, "
                                    + "then redrive it with force")
                            .formatted(letter.id(), letter.firstFailedAt(), forgotten));
        }
    }

    private Message redriven(DeadLetter letter) {
        var recipient = Recipient.of(participant, letter.handler());
        var properties = Headers.with(
                        recipient.address(UnpublishedEvents.withoutFailure(letter.properties())),
                        FailedMessages.REDRIVEN,
                        true)
                .builder()
                .deliveryMode(2)
                .build();
        return new Message(
                Generators.timeBasedEpochGenerator().generate(),
                participant.ownExchange(),
                recipient.queue(letter.type()),
                properties,
                letter.body());
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static RefusedException unknown(UUID id) {
        return new RefusedException(Reason.NO_SUCH_DEAD_LETTER, "There is no dead letter " + id);
    }

    /**
     * Stops reading the dead-letter queue, and stops a running bulk redrive after its current message. Called by
     * Warren.
     */
    @Override
    public void close() throws InterruptedException {
        redrives.close();
        Drain started = drain;
        if (started != null) {
            started.close();
        }
    }
}
