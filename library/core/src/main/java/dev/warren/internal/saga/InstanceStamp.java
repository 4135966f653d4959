package dev.warren.internal.saga;

import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about a saga instance besides its state.
 *
 * @param id null before the start, and for an instance of a release that had no ids
 * @param callId replaces the id in the idempotency keys of calls; null unless the start may have been a repeated one
 * @param startedBy the command of a saga that has started it, or null
 * @param starterKey the hash of the key of the instance that sent this command, or null
 * @param starterReplies the {@link SagaReplies} of that instance, or null
 * @param replyRule null for a hand-written decider, and if a release up to format 13 has written the instance last
 * @param start its {@link StartDigest}; null if no event starts the saga, or if such a release has written the instance
 * @param isDetached whether the saga's own functions have changed its key or removed an item from its data
 * @param definition the fingerprint of the definition that last wrote it, or null for a release that had no ids
 * @param headers those that the publish interceptors gave at its start
 */
record InstanceStamp(
        @Nullable UUID id,
        @Nullable UUID callId,
        @Nullable UUID startedBy,
        @Nullable UUID starterKey,
        @Nullable String starterReplies,
        @Nullable ReplyRule replyRule,
        @Nullable String start,
        boolean isDetached,
        @Nullable String definition,
        Map<String, String> headers) {

    public static final InstanceStamp NONE =
            new InstanceStamp(null, null, null, null, null, null, null, false, null, Map.of());
}
