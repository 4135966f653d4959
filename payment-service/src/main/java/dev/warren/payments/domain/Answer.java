package dev.warren.payments.domain;

import java.time.Instant;

/**
 * What a payment answered its order last. Said again with the same sequence and time it is the same message.
 *
 * @param sequence 1 for the payment's first event, then without a gap
 */
public record Answer(long sequence, Instant at) {

    public static Answer first(Instant now) {
        return new Answer(1, now);
    }
}
