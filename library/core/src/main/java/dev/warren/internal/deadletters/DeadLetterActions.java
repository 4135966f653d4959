package dev.warren.internal.deadletters;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.events.ErasedLetters;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Audit;
import dev.warren.messaging.deadletters.Audit.Action;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.deadletters.RefusedException;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Performs the actions that {@link DeadLetters} documents, each in one transaction with its audit log entry. */
public final class DeadLetterActions {

    private interface Deed {
        void about(DeadLetter letter, Connection transaction) throws SQLException;
    }

    private final DeadLetterStore store;
    private final Participant participant;
    private final DataSource database;
    private final Consumer<List<Message>> relay;
    private final Forecast.Trial trial;
    private final DeadLetters.Settings settings;
    private final DeadLetterRows rows;
    private final UnpublishedEvents unpublished;
    private final Outbox outbox = new Outbox();

    public DeadLetterActions(
            DeadLetterStore store, Consumer<List<Message>> relay, Forecast.Trial trial, DeadLetters.Settings settings) {
        this.store = store;
        this.relay = relay;
        this.trial = trial;
        this.settings = settings;
        participant = store.participant;
        database = store.database;
        rows = store.rows;
        unpublished = new UnpublishedEvents(participant);
    }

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
            requireUnique(rows.replace(transaction, letter, messageId, type, edit.of(letter), body), messageId);
        });
    }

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

    public DeadLetter discard(UUID id, String reason, String actor) throws SQLException {
        var successors = new ArrayList<Message>();
        DeadLetter discarded = act(id, Action.DISCARDED, actor, reason, (letter, transaction) -> {
            rows.set(transaction, id, Status.DISCARDED);
            successors.addAll(release(transaction, letter.handler(), List.of(letter.messageId())));
        });
        relay.accept(successors);
        return discarded;
    }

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
            Audit.write(transaction, letter, new Audit.Entry(Action.EDITED, actor, Audit.RESTORE_NOTE, store.now()));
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

    private DeadLetter act(UUID id, Action action, String actor, @Nullable String note, Deed deed) throws SQLException {
        store.settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> DeadLetterStore.unknown(id));
            if (letter.status() != Status.PARKED) {
                throw new RefusedException(
                        Reason.NOT_PARKED,
                        ("Dead letter %s is %s, not PARKED. Only a parked dead letter can be edited,"
                                        + " redriven or discarded")
                                .formatted(id, letter.status()));
            }
            deed.about(letter, transaction);
            Audit.write(transaction, letter, new Audit.Entry(action, actor, note, store.now()));
            return letter;
        });
        return store.find(id);
    }

    public Forecast forecast(List<UUID> ids, boolean force) throws SQLException, InterruptedException {
        return Forecast.of(ids, rows, database, trial, unpublished, (it, letter) -> refusal(it, letter, force));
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
}
