package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Instant;
import org.apiguardian.api.API;

/**
 * @deprecated Use {@link PublishedEvent}.
 * @since 0.1.0
 */
@Deprecated
@API(status = STABLE)
public record Said(Object event, long sequence, Instant at) {

    public Said {
        PublishedEvent.requireSequence(sequence);
    }
}
