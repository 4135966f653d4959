package dev.warren.saga;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One stored instance of a saga, as an operator sees it.
 *
 * @param step where it waits, as in {@link WaitingSagas#step()}; null unless it is active
 * @param since when it reached its status and step
 * @param data its data as JSON; null before the start
 * @param reason why it failed or was cancelled, or null
 * @param steps the state of each step, in the order of the definition; empty for a hand-written decider
 * @param history oldest first; entries beyond the latest 32,000 characters are dropped
 * @param auditLog what operators did, oldest first
 * @since 0.1.0
 */
public record SagaInstance(
        String saga,
        String key,
        SagaStatus status,
        @Nullable String step,
        Instant since,
        @Nullable Instant deadline,
        @Nullable String data,
        @Nullable String reason,
        Map<String, StepState> steps,
        List<HistoryEntry> history,
        List<AuditEntry> auditLog,
        SagaForecast forecast) {

    /**
     * An input that changed the instance, or that it ignored or kept for later. An action then gives the reason, such
     * as {@code kept: the update waits for its step}. One that begins with {@code warning:} concerns a restore. A
     * command that finds the key of a child saga in use shows in the child's history.
     *
     * <p>Some inputs show only in a counter: a message with a known id, a reply to another saga whose key has no
     * instance here, an input of an ended instance whose history is full, and a {@code startSaga} or {@code cancelSaga}
     * that returns false. What a hand-written decider ignores is not recorded.
     *
     * @param input such as {@code RoomReserved} or {@code room: timer expired}
     * @param status the status after the input
     * @param step the step after the input, or null
     * @param actions what followed, such as {@code publish ReleaseRoom} or {@code call refund}
     */
    public record HistoryEntry(
            Instant at,
            String input,
            SagaStatus status,
            @Nullable String step,
            List<String> actions) {}

    /** @param action {@code RETRY}, {@code CANCEL}, {@code SKIP} or {@code MARK_COMPENSATED} */
    public record AuditEntry(
            Instant at,
            String action,
            @Nullable String step,
            String actor,
            @Nullable String note) {}
}
