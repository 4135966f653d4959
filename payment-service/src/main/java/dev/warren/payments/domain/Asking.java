package dev.warren.payments.domain;

import dev.warren.payments.provider.ProviderTerms;
import java.time.Duration;
import java.time.Instant;

/**
 * A call to the provider whose outcome is not certain yet.
 *
 * @param since when it was asked for first
 * @param attempts how many calls ended without a certain outcome
 * @param deadline when to ask again with the same key, unless the outcome is known by then
 */
public record Asking(Instant since, int attempts, Instant deadline) {

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    public static Asking first(Instant now, ProviderTerms terms) {
        return new Asking(now, 0, now.plus(terms.callWindow()));
    }

    Asking again(Instant now, ProviderTerms terms) {
        return new Asking(since, attempts, now.plus(terms.callWindow()));
    }

    Asking afterUnknown(Instant now, ProviderTerms terms) {
        return new Asking(since, attempts + 1, now.plus(terms.backOff(attempts + 1)));
    }

    /** The provider is at it and may never call back: it is asked again after as long as that has been going on, an hour at most. */
    Asking polling(Instant now, ProviderTerms terms) {
        long pause = Math.clamp(
                Duration.between(since, now).toMillis(), terms.firstBackOff().toMillis(), LONGEST_PAUSE.toMillis());
        return new Asking(since, 0, now.plusMillis(pause));
    }

    Asking by(Instant latest) {
        return deadline.isAfter(latest) ? new Asking(since, attempts, latest) : this;
    }

    /** From then on the provider may have forgotten the key. */
    Instant validUntil(ProviderTerms terms) {
        return since.plus(terms.keysValidFor());
    }
}
