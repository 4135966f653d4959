package dev.warren.internal.saga;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * A reply that waits until a restored instance has sent its command again, because the participant skips the repeated
 * command. It is stored in a field of {@code progress}.
 *
 * @param event the name of its type
 */
record EarlyReply(UUID command, String event, String json) {

    /** For all early replies of an instance together. */
    static final int MOST_CHARACTERS = 1 << 20;

    private static final String FIELD = "earlyReplies";

    static List<EarlyReply> readAll(String progress) {
        var replies = new ArrayList<EarlyReply>();
        if (progress.contains(FIELD)) {
            for (var it : DataFormat.parse(progress).path(FIELD)) {
                UUID command = UUID.fromString(it.get(0).asText());
                replies.add(
                        new EarlyReply(command, it.get(1).asText(), it.get(2).asText()));
            }
        }
        return replies;
    }

    static String addAll(String progress, List<EarlyReply> replies) {
        if (replies.isEmpty()) {
            return progress;
        }
        var rows = replies.stream().map(it -> List.of(it.command, it.event, it.json));
        String array = DataFormat.generate(it -> it.writeObject(rows.toList()));
        return progress.substring(0, progress.length() - 1) + ",\"" + FIELD + "\":" + array + "}";
    }

    Object read(StepsProgram<?> program) {
        SagaEventTypes types = program.links.types();
        return types.upcast().apply(program.data().read(json, types.classes().getOrDefault(event, Void.class)));
    }
}
