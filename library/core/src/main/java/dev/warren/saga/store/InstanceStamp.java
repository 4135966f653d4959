package dev.warren.saga.store;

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
 * @param definition the fingerprint of the definition that last wrote it, or null for such a release
 * @param headers those that the publish interceptors gave at its start
 */
record InstanceStamp(
        @Nullable UUID id,
        @Nullable UUID callId,
        @Nullable UUID startedBy,
        @Nullable UUID starterKey,
        @Nullable String starterReplies,
        @Nullable String definition,
        Map<String, String> headers) {

    public static final InstanceStamp NONE = new InstanceStamp(null, null, null, null, null, null, Map.of());
}
