package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about a saga instance besides its state, as fields of the column {@code progress}.
 *
 * @param id null before the start, and for an instance of a release that had no ids
 * @param callId replaces the id in the idempotency keys of calls; null unless the start may have been a repeated one
 * @param startedBy the command of a saga that has started it, or null
 * @param starterKey the hash of the key of the instance that sent this command, or null
 * @param starterReplies the {@link SagaReplies} of that instance, or null
 * @param replyRule null for a hand-written decider, and if a release up to format 13 has written the instance last
 * @param start its {@link StartDigest}; null if the start has none, or if an earlier release has not stored it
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

    static InstanceStamp read(JsonNode progress) {
        JsonNode instance = progress.path("instance");
        if (instance.isMissingNode()) {
            return NONE;
        }
        var headers = new HashMap<String, String>();
        for (var header : instance.path("headers").properties()) {
            headers.put(header.getKey(), header.getValue().asText());
        }
        String rule = progress.path("replyRule").textValue();
        return new InstanceStamp(
                id(instance.path("id")),
                id(progress.path("callId")),
                id(progress.path("startedBy")),
                id(progress.path("starterKey")),
                progress.path("starterReplies").textValue(),
                rule == null ? null : ReplyRule.valueOf(rule),
                progress.path("startDigest").textValue(),
                progress.has("detached"),
                instance.path("definition").asText().replace(KnownDefinitions.SUFFIX, ""),
                headers);
    }

    private static @Nullable UUID id(JsonNode text) {
        return text.isMissingNode() ? null : UUID.fromString(text.asText());
    }

    /**
     * Format 13 finds these fields by their distance from the end, so their order is fixed.
     *
     * @param progress a JSON object with at least one field
     */
    String addTo(String progress) {
        return progress.substring(0, progress.length() - 1)
                + field("replyRule", replyRule)
                + field("startDigest", start)
                + field("detached", isDetached ? true : null)
                + field("starterReplies", starterReplies)
                + field("starterKey", starterKey)
                + field("startedBy", startedBy)
                + field("callId", callId)
                + ",\"instance\":{\"definition\":\"" + definition + "\""
                + field("id", id)
                + (headers.isEmpty() ? "" : ",\"headers\":" + DataFormat.generate(it -> it.writeObject(headers)))
                + "}}";
    }

    /** @param value has no character that JSON escapes */
    private static String field(String name, @Nullable Object value) {
        return value == null ? "" : ",\"" + name + "\":\"" + value + "\"";
    }
}
