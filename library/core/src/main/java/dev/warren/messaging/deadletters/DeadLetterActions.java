package dev.warren.messaging.deadletters;

import com.fasterxml.uuid.Generators;
import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Audit.Action;
import dev.warren.messaging.deadletters.DeadLetter.Status;
import dev.warren.messaging.deadletters.RefusedException.Reason;
import dev.warren.messaging.erasure.ErasedLetters;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.ordering.Turns;
import dev.warren.messaging.outbox.Outbox;
import dev.warren.messaging.retry.FailedMessages;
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
final class DeadLetterActions {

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

    DeadLetterActions(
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

    DeadLetter redrive(UUID id, boolean force, String actor) throws SQLException {
        if (settings.privacy().erasedBy().isPresent()
                && Sql.transact(
                        database, it -> new ErasedLetters(settings.privacy()).eraseEarly(it, id, store.now()))) {
            throw DeadLetterStore.unknown(id);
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
                outbox.insert(transaction, sent, store.now());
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

    DeadLetter edit(UUID id, Edit edit, String actor) throws SQLException {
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

    DeadLetter discard(UUID id, String reason, String actor) throws SQLException {
        var successors = new ArrayList<Message>();
        DeadLetter discarded = act(id, Action.DISCARDED, actor, reason, (letter, transaction) -> {
            rows.set(transaction, id, Status.DISCARDED);
            successors.addAll(release(transaction, letter.handler(), List.of(letter.messageId())));
        });
        relay.accept(successors);
        return discarded;
    }

    DeadLetter restore(UUID id, String actor) throws SQLException {
        store.settled(transaction -> {
            DeadLetter letter = rows.lock(transaction, id).orElseThrow(() -> DeadLetterStore.unknown(id));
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
                    new Audit.Entry(Action.EDITED, actor, "Restored after it was discarded", store.now()));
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
        var successors =
                new Turns(participant, Recipient.of(participant, handler).name()).release(transaction, messageIds);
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

    Forecast forecast(List<UUID> ids, boolean force) throws SQLException, InterruptedException {
        return Forecast.of(ids, rows, database, trial, unpublished, letter -> {
            if (MessageSize.wholeBody(letter.properties()).isPresent()) {
                return Optional.of("the body is truncated and must be edited first");
            }
            return !force
                            && !unpublished.includes(letter)
                            && letter.firstFailedAt().isBefore(store.now().minus(settings.inboxKeeps()))
                    ? Optional.of("older than the inbox's retention period, so a redrive requires force")
                    : Optional.empty();
        });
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
        var forgotten = store.now().minus(settings.inboxKeeps());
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
}
