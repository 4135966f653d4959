package dev.warren.internal.recovery;

import static dev.warren.internal.recovery.OpenGap.NEEDS_APPROVAL;
import static dev.warren.internal.recovery.OpenGap.NOT_STARTED;

import dev.warren.internal.recovery.OpenGap.Hold;
import dev.warren.internal.recovery.OpenGap.State;
import dev.warren.messaging.recovery.Gap.Cause;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state machine of a gap. Pure. */
final class GapRules {

    /** The actor of a delivery that a setting has approved. */
    static final String AUTOMATIC = "(automatic)";

    sealed interface Input {}

    /** @param gap what the finding would open if no gap were open */
    record Found(OpenGap gap) implements Input {}

    /** @param isLacking true if events stay missing and cannot all be queued, and false if none is missing */
    record Compared(boolean isLacking, Coverage coverage, RecoverySettings settings) implements Input {}

    record Approved(String actor) implements Input {}

    /** Recovered events are on their way to the queues, which can now be consumed. */
    record Queued() implements Input {}

    /** The other database's marker is no longer on this database's broker. */
    record Separated() implements Input {}

    record Delivered(String actor, Coverage coverage) implements Input {}

    /** What the journal shows about the period of a gap. */
    enum Coverage {
        /** The service consumes nothing. No other proof exists, because a consumer cannot see who bypassed the journal. */
        NOT_NEEDED,
        NO_KNOWN_LIMIT,
        LACKS_EVENTS,
        LACKS_PERIOD,
        LACKS_HANDLER
    }

    private GapRules() {}

    /** Returns the gap after the input. Null stands for no gap. */
    static @Nullable OpenGap next(@Nullable OpenGap gap, Input input) {
        if (gap == null) {
            return input instanceof Found it ? it.gap() : null;
        }
        boolean isDelivering = gap.state() == State.DELIVERING;
        return switch (input) {
            case Found it -> widen(gap, it.gap());
            case Approved it -> gap.with(it.actor(), isDelivering ? gap.offset() : NOT_STARTED);
            case Queued it -> gap.hold() == Hold.ALL ? gap.with(Hold.DELAYED_EVENTS) : gap;
            case Separated it -> gap.awaitsOperator() ? null : gap;
            case Delivered it when !it.actor().equals(gap.approvedBy()) -> gap;
            case Delivered it when it.actor().equals(AUTOMATIC) -> gap.with(null, Math.max(0, gap.offset()));
            case Delivered it when it.coverage() == Coverage.NO_KNOWN_LIMIT -> null;
            case Delivered it -> gap.with(null, Math.max(0, gap.offset())).with(Hold.NONE);
            case Compared it when isDelivering -> gap;
            case Compared it when !it.isLacking() && isDisproved(gap, it.coverage()) -> null;
            case Compared it when !it.isLacking() && isOfBroker(gap) -> gap.with(null, 0);
            case Compared it when it.isLacking() && isAutomatic(gap, it.settings()) -> gap.with(AUTOMATIC, NOT_STARTED);
            // Events that look missing later are not part of what was proven.
            case Compared it ->
                gap.state() != State.NOTICED || (it.isLacking() && gap.isReported())
                        ? gap
                        : gap.with(null, NEEDS_APPROVAL);
        };
    }

    private static boolean isDisproved(OpenGap gap, Coverage coverage) {
        return switch (coverage) {
            case NOT_NEEDED -> gap.hold() == Hold.NONE;
            case NO_KNOWN_LIMIT -> gap.cause().isSuspicion();
            case LACKS_EVENTS -> gap.cause() == Cause.DATABASE_RESTARTED && gap.state() != State.DELIVERED;
            case LACKS_PERIOD -> !gap.isReported();
            case LACKS_HANDLER -> false;
        };
    }

    private static boolean isOfBroker(OpenGap gap) {
        return gap.cause() == Cause.NEW_BROKER || gap.cause() == Cause.QUEUE_REPLACED;
    }

    private static boolean isAutomatic(OpenGap gap, RecoverySettings settings) {
        return gap.state() == State.NOTICED
                && !gap.cause().isSuspicion()
                && !gap.isUndone()
                && settings.deliverMissed();
    }

    /** An earlier approval does not cover the new part, and a delivered part is not delivered again. */
    private static OpenGap widen(OpenGap gap, OpenGap found) {
        OpenGap pending = gap.state() == State.DELIVERED ? found : gap;
        boolean needsApproval = pending.state() == State.WAITING
                || found.state() == State.WAITING
                || (found.cause().isSuspicion() && gap.isReported());
        var queues = new HashSet<>(found.queues());
        queues.addAll(pending.queues());
        return new OpenGap(
                found.id(),
                weight(found.cause()) > weight(gap.cause()) ? found.cause() : gap.cause(),
                found.noticedAt(),
                found.isUndone() || pending.isUndone(),
                found.broker() == null ? gap.broker() : found.broker(),
                found.queues().isEmpty() || pending.queues().isEmpty() ? Set.of() : queues,
                null,
                needsApproval ? NEEDS_APPROVAL : NOT_STARTED,
                Collections.max(List.of(gap.hold(), found.hold())));
    }

    private static int weight(Cause cause) {
        return switch (cause) {
            case DATABASE_RESTARTED -> -2;
            case REQUESTED -> -1;
            case MARKER_LOST -> 0;
            case QUEUE_REPLACED, NEW_BROKER, RESTORED, SHARED_QUEUE -> cause.ordinal();
        };
    }
}
