package dev.warren.internal.saga;

import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.decider.Envelopes;
import dev.warren.internal.events.CommandKeys;
import dev.warren.internal.events.Message;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code warren_sagas} during a transaction.
 *
 * @param state the state of the saga's decider, or an {@link UnreadableStateException}
 * @param formerNames see {@link Program#formerNames}
 * @param deadline can be later than the state's own, after an outage
 * @param newHistory the entries that are not stored yet
 */
public record StoredSaga(
        SagaKey key,
        Object state,
        Map<String, String> formerNames,
        SagaStatus status,
        @Nullable String step,
        Instant since,
        @Nullable Instant deadline,
        List<SagaInstance.HistoryEntry> newHistory,
        RowDetails details)
        implements Envelopes {

    /** Stands for an instance that has no row. */
    static StoredSaga absent(SagaKey key, Instant now) {
        var state = new SagaState<>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        return new StoredSaga(
                key, state, Map.of(), SagaStatus.NOT_STARTED, null, now, null, List.of(), RowDetails.NONE);
    }

    /** Returns a copy with the same {@link #details}, of which only the history needs to be stored. */
    StoredSaga withHistory(Instant at, String input, List<String> notes) {
        var entries = new ArrayList<>(newHistory);
        entries.add(new SagaInstance.HistoryEntry(at, input, status, step, notes));
        return new StoredSaga(key, state, formerNames, status, step, since, deadline, entries, details);
    }

    @Override
    public Message address(long sequence, Message message) {
        RowDetails.SentCommand sent = details.commands().get(sequence);
        Message addressed = message.withHeaders(details.stamp().headers());
        if (sent != null) {
            return addressed.withMessageId(sent.id()).withHeaders(CommandKeys.ofCommand(key.key(), sent.replies()));
        }
        UUID command = details.stamp().startedBy();
        // An instance that has ended publishes nothing else but compensations, which are commands.
        boolean isFinal = state instanceof SagaState<?> it && it.ended();
        if (!isFinal || command == null) {
            return addressed;
        }
        return addressed
                .withHeaders(Map.of(SagaOrigin.ANSWERS, command.toString()))
                .withHeaders(CommandKeys.ofFinalEvent(
                        details.stamp().starterKey(), details.stamp().starterReplies()));
    }
}
