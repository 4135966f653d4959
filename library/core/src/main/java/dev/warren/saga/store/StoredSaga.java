package dev.warren.saga.store;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.batch.Envelopes;
import dev.warren.messaging.consume.SagaOrigin;
import dev.warren.messaging.events.Message;
import dev.warren.saga.SagaInstance;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code warren_sagas} during a transaction.
 *
 * @param state the state of the saga's decider, or an {@link UnreadableStateException}
 * @param formerNames see {@link Program#formerNames}
 * @param deadline can be later than the state's own, after an outage
 * @param newHistory the entries that are not stored yet
 */
@API(status = INTERNAL)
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

    public StoredSaga(
            SagaKey key,
            Object state,
            Map<String, String> formerNames,
            SagaStatus status,
            @Nullable String step,
            Instant since,
            @Nullable Instant deadline,
            List<SagaInstance.HistoryEntry> newHistory) {
        this(key, state, formerNames, status, step, since, deadline, newHistory, RowDetails.NONE);
    }

    @Override
    public Message address(long sequence, Message message) {
        UUID id = details.commandIds().get(sequence);
        Message addressed = message.withHeaders(details.stamp().headers());
        if (id != null) {
            return addressed.withMessageId(id);
        }
        UUID command = details.stamp().startedBy();
        // An instance that has ended publishes nothing else but compensations, which are commands.
        boolean isFinal = state instanceof SagaState<?> it && it.ended();
        return isFinal && command != null
                ? addressed.withHeaders(Map.of(SagaOrigin.ANSWERS, command.toString()))
                : addressed;
    }
}
