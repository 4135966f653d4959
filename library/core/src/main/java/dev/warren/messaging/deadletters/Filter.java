package dev.warren.messaging.deadletters;

import java.util.Optional;

/**
 * Selects dead letters. A dead letter must match all criteria; an empty criterion matches everything. Immutable.
 *
 * @param status the required status
 * @param type the required event type, such as {@code order.placed.v1}
 * @param reason text that the failure reason must contain, ignoring case
 * @since 0.1.0
 */
public record Filter(Optional<DeadLetter.Status> status, Optional<String> type, Optional<String> reason) {

    /** Matches all parked dead letters. */
    public static final Filter PARKED =
            new Filter(Optional.of(DeadLetter.Status.PARKED), Optional.empty(), Optional.empty());

    /** Returns a filter for parked dead letters whose failure reason contains this text, ignoring case. */
    public static Filter parkedWithReason(String reason) {
        return new Filter(PARKED.status, Optional.empty(), Optional.of(reason));
    }
}
