package dev.warren.internal.saga;

import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaStatus;
import org.jspecify.annotations.Nullable;

/** How one instance matches its replies. The names are stored. */
enum ReplyRule {
    BY_COMMAND,
    FINAL_EVENTS_BY_KEY,

    /**
     * The default up to format 13, which its instances keep because their participants may not name commands. Like
     * {@link #FINAL_EVENTS_BY_KEY}, but it ignores a final event that answers another saga with the same key.
     */
    BY_KEY;

    static ReplyRule of(StepsProgram<?> program, @Nullable StoredSaga stored) {
        ReplyMatching stated = program.model().replyMatching();
        if (stated != null) {
            return valueOf(stated.name());
        }
        if (stored == null || stored.status() == SagaStatus.NOT_STARTED) {
            return BY_COMMAND;
        }
        InstanceStamp stamp = stored.details().stamp();
        if (stamp.replyRule() != null) {
            return stamp.replyRule();
        }
        // Up to format 13, only the fingerprint shows a call of matchReplies that this release has removed.
        ReplyMatching earlier = program.matchingByFingerprint.get(String.valueOf(stamp.definition()));
        return earlier == null ? BY_KEY : valueOf(earlier.name());
    }
}
