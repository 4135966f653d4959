package dev.warren.internal.deadletters;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.consume.Trial;
import dev.warren.internal.events.ErasedLetters;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Privacy;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Audit;
import dev.warren.messaging.deadletters.Audit.Action;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.Redrive;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Performs each action of {@link DeadLetters} in one transaction with its audit log entry. Thread-safe. */
public final class JdbcDeadLetters implements DeadLetters, AutoCloseable {

    /**
     * The settings for dead letters.
     *
     * @param inboxKeeps how long the inbox keeps the ids of handled messages
     * @param redriveRate the maximum number of messages per second in a bulk redrive
     * @param privacy defines which dead letters are deleted when a person's data is erased
     */
    public record Settings(Duration inboxKeeps, int redriveRate, Privacy privacy) {}

    private interface Change {
        void apply(DeadLetter letter, Connection transaction) throws SQLException;
    }

    final Participant participant;
    final DeadLetterStore store;
    final Redrives redrives;
    private final DataSource database;
    private final Consumer<List<Message>> relay;
    private final Trial trial;
    private final Settings settings;
    private final DeadLetterRows rows;
    private final UnpublishedEvents unpublished;
    private final Outbox outbox = new Outbox();
    private volatile @Nullable DeadQueueDrain drain;

    /** @param relay sends messages after they are committed to the outbox; must not block */
    public JdbcDeadLetters(
            Participant participant,
            DataSource database,
            Consumer<List<Message>> relay,
            Trial trial,
            Settings settings,
            Clock clock) {
        this.participant = participant;
        this.database = database;
        this.relay = relay;
        this.trial = trial;
        this.settings = settings;
        store = new DeadLetterStore(participant, database, settings.privacy(), clock);
        rows = store.rows;
        unpublished = new UnpublishedEvents(participant);
        redrives = new Redrives(this, settings.redriveRate(), clock);
    }

    /**
     * Starts moving messages from the dead-letter queue to the table, in the background. It polls the database less
     * often while {@code isIdle} returns true, and takes no message while {@code isHeld} does.
     */
    public void start(ReconnectingConnection consuming, BooleanSupplier isIdle, BooleanSupplier isHeld) {
        var started = new DeadQueueDrain(consuming, participant.deadQueue(), store, isIdle);
        drain = started;
        started.start(isHeld);
    }

    /** Lets a bulk redrive report that it waits for a paused handler. */
    public void observePauses(Supplier<Set<String>> handlers) {
        redrives.paused = handlers;
    }

    @Override
    public long parked() {
        return store.parked();
    }

    /** Describes the erasures that have not reached all dead letters, without blocking. */
    public Optional<String> unfinishedErasures() {
        return store.unfinishedErasures();
    }

    @Override
    public List<DeadLetter> list(Filter filter, Optional<UUID> below, int limit) throws SQLException {
        return store.settled(transaction -> rows.list(transaction, filter, below, limit));
    }

    @Override
    public DeadLetter find(UUID id) throws SQLException {
        return store.find(id);
    }

    @Override
    public Optional<DeadLetter> original(UUID id) throws SQLException {
        return Sql.transact(database, transaction -> rows.original(transaction, id, SHOWN));
    }

    @Override
    public List<Audit.Entry> auditLog(UUID id) throws SQLException {
        return DeadLetterRows.auditLog(database, id);
    }

    @Override
    public Redrive redrive(Filter filter, boolean force, String actor) throws SQLException {
        return redrives.start(store.parkedIds(filter), force, actor);
    }

    @Override
    public Forecast forecast(Filter filter, boolean force) throws SQLException, InterruptedException {
        return forecast(store.parkedIds(filter), force);
    }

    @Override
    public Redrive findRedrive(UUID id) throws SQLException {
        return redrives.find(id);
    }

    @Override
    public List<Redrive> redrives(int limit) throws SQLException {
        return redrives.latest(limit);
    }

    @Override
    public Redrive stopRedrive(UUID id, String actor) throws SQLException {
        return redrives.stop(id, actor);
    }

    @Override
    public DeadLetter redrive(UUID id, boolean force, String actor) throws SQLException {
        if (settings.privacy().erasedBy().isPresent()
                && Sql.transact(
                        database, it -> new ErasedLetters(settings.privacy()).eraseEarly(it, id, store.now()))) {
            throw DeadLetterStore.unknown(id);
        }
        var sent = new ArrayList<Message>();
        DeadLetter redriven = act(id, Action.REDRIVEN, actor, force ? "forced" : null, (letter, transaction) -> {
            Optional<Refusal> refusal = refusal(transaction, letter, force);
            if (refusal.isPresent()) {
                throw refusal.get().about(letter);
            }
            boolean isUnpublished = unpublished.includes(letter);
            if (isUnpublished) {
                rows.labelUnpublished(transaction, letter);
            }
            rows.set(transaction, id, Status.REDRIVEN);
            sent.add(isUnpublished ? UnpublishedEvents.toEvent(letter) : redriven(letter));
            outbox.insert(transaction, sent, store.now());
        });
        relay.accept(sent);
        return redriven;
    }

    @Override
    public DeadLetter edit(UUID id, Edit edit, String actor) throws SQLException {
        return act(id, Action.EDITED, actor, null, (letter, transaction) -> {
            if (letter.version() != edit.version()) {
                throw new RefusedException(
                        Reason.CHANGED_MEANWHILE,
                        ("Dead letter %s has changed: it is at version %s, but the edit is based on version "
                                        + "%s. Read it again and repeat the edit")
                                .formatted(id, letter.version(), edit.version()));
            }
            String messageId = edit.messageId().orElse(letter.messageId());
            String type = edit.type().orElse(letter.type());
            byte[] body = edit.body().orElse(letter.body());
            requireUnique(
                    rows.replace(transaction, letter, messageId, type, Edits.apply(edit, letter), body), messageId);
        });
    }

    @Override
    public DeadLetter revert(UUID id, String actor) throws SQLException {
        return act(id, Action.EDITED, actor, "Reverted to the original", (letter, transaction) -> {
            DeadLetter it = rows.original(transaction, id, Integer.MAX_VALUE)
                    .orElseThrow(() -> new RefusedException(
                            Reason.INVALID_EDIT, "Dead letter %s has no original to revert to".formatted(id)));
            requireUnique(
                    rows.replace(transaction, letter, it.messageId(), it.type(), it.properties(), it.body()),
                    it.messageId());
        });
    }

    private static void requireUnique(boolean isUnique, String messageId) {
        if (!isUnique) {
            throw new RefusedException(
                    Reason.ALIKE,
                    "Another dead letter already has the message id %s and the same body. Redrive or discard that one instead"
                            .formatted(messageId));
        }
    }

    @Override
    public DeadLetter discard(UUID id, String reason, String actor) throws SQLException {
        var successors = new ArrayList<Message>();
        DeadLetter discarded = act(id, Action.DISCARDED, actor, reason, (letter, transaction) -> {
            rows.set(transaction, id, Status.DISCARDED);
            successors.addAll(release(transaction, letter.handler(), List.of(letter.messageId())));
        });
        relay.accept(successors);
        return discarded;
    }

    @Override
    public DeadLetter restore(UUID id, String actor) throws SQLException {
        store.settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> DeadLetterStore.unknown(id));
            if (letter.status() != Status.DISCARDED) {
                throw new RefusedException(
                        Reason.CHANGED_MEANWHILE,
                        "Dead letter %s is %s, not DISCARDED. Only a discarded dead letter can be restored"
                                .formatted(id, letter.status()));
            }
            rows.set(transaction, id, Status.PARKED);
            rows.audit(
                    transaction,
                    letter,
                    new Audit.Entry(Action.EDITED, actor, DeadLetterRows.RESTORE_NOTE, store.now()));
            return letter;
        });
        store.settle();
        return store.find(id);
    }

    int discard(List<UUID> ids, String reason, String actor) throws SQLException {
        var successors = new ArrayList<Message>();
        int count = Sql.transact(database, transaction -> {
            var discarded =
                    rows.discard(transaction, ids, new Audit.Entry(Action.DISCARDED, actor, reason, store.now()));
            for (var handler : discarded.entrySet()) {
                successors.addAll(release(transaction, handler.getKey(), handler.getValue()));
            }
            return discarded.values().stream().mapToInt(List::size).sum();
        });
        relay.accept(successors);
        return count;
    }

    private List<Message> release(Connection transaction, String handler, List<String> messageIds) throws SQLException {
        var successors = new Resequencer(
                        participant, Recipient.of(participant, handler).name())
                .release(transaction, messageIds);
        outbox.insert(transaction, successors, store.now());
        return successors;
    }

    private DeadLetter act(UUID id, Action action, String actor, @Nullable String note, Change change)
            throws SQLException {
        store.settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> DeadLetterStore.unknown(id));
            if (letter.status() != Status.PARKED) {
                throw new RefusedException(
                        Reason.NOT_PARKED,
                        ("Dead letter %s is %s, not PARKED. Only a parked dead letter can be edited,"
                                        + " redriven or discarded")
                                .formatted(id, letter.status()));
            }
            change.apply(letter, transaction);
            rows.audit(transaction, letter, new Audit.Entry(action, actor, note, store.now()));
            return letter;
        });
        return store.find(id);
    }

    Forecast forecast(List<UUID> selected, boolean force) throws SQLException, InterruptedException {
        var forecast = new Forecaster(trial);
        for (var ids = selected.iterator(); ids.hasNext(); ) {
            var letters = new ArrayList<DeadLetter>();
            try (var borrowed = BorrowedConnection.forReading(database)) {
                while (ids.hasNext() && hasRoom(letters)) {
                    DeadLetter letter = rows.find(borrowed.connection(), ids.next(), Integer.MAX_VALUE)
                            .orElse(null);
                    if (letter != null) {
                        refusal(borrowed.connection(), letter, force)
                                .ifPresentOrElse(it -> forecast.refused(it.cause()), () -> letters.add(letter));
                    }
                }
            }
            forecast.run(letters, unpublished::includes);
        }
        return forecast.result(List.of());
    }

    /** One large body at a time is in memory. */
    private static boolean hasRoom(List<DeadLetter> letters) {
        return letters.isEmpty()
                || (letters.size() < Forecaster.AT_ONCE && letters.getLast().bodySize() <= MessageSize.SMALL);
    }

    /** A redrive and its forecast share this rule. */
    private Optional<Refusal> refusal(Connection connection, DeadLetter letter, boolean force) throws SQLException {
        Optional<Long> whole = MessageSize.wholeBody(letter.properties());
        if (whole.isPresent()) {
            return Optional.of(Refusal.incomplete(letter.bodySize(), whole.get()));
        }
        if (unpublished.includes(letter)) {
            return Optional.empty();
        }
        if (rows.isDuplicate(connection, letter.id())) {
            return Optional.of(Refusal.DUPLICATE_ID);
        }
        var forgotten = store.now().minus(settings.inboxKeeps());
        return !force && letter.firstFailedAt().isBefore(forgotten)
                ? Optional.of(Refusal.olderThanInbox(letter.firstFailedAt(), forgotten))
                : Optional.empty();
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

    /** Stops reading the dead-letter queue, and stops a running bulk redrive after its current message. */
    @Override
    public void close() throws InterruptedException {
        redrives.close();
        DeadQueueDrain started = drain;
        if (started != null) {
            started.close();
        }
    }
}
