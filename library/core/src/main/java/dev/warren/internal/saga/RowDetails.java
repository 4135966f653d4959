package dev.warren.internal.saga;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a saga's row that only the store needs.
 *
 * @param data the JSON of the data, or null before the start
 * @param progress the JSON of the rest of the state, with the stamp
 * @param timeoutSince when the oldest running timeout began; null if none runs, or if that is unknown
 * @param otherTimer when the first timer expires that is not a timeout
 * @param queuedFor the effects for which a call waits
 * @param wasDequeued whether the instance was read because of a row in {@code warren_saga_calls}, which must then go
 * @param commands those of the last decision, by the sequence of their events
 * @param failed the events that are not stored as dead letters yet
 */
record RowDetails(
        InstanceStamp stamp,
        @Nullable String data,
        String progress,
        @Nullable Instant timeoutSince,
        @Nullable Instant otherTimer,
        Set<String> queuedFor,
        boolean wasDequeued,
        Map<Long, SentCommand> commands,
        List<FailedEvent> failed) {

    /** @param replies see {@link SagaReplies} */
    record SentCommand(UUID id, String replies) {}

    public static final RowDetails NONE =
            new RowDetails(InstanceStamp.NONE, null, "", null, null, Set.of(), false, Map.of(), List.of());
}
