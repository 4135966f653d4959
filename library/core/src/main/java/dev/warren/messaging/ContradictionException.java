package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * @deprecated Throw and catch {@link NonRetryableException}.
 * @since 0.1.0
 */
@Deprecated
@API(status = STABLE)
public final class ContradictionException extends NonRetryableException {

    public ContradictionException(String reason) {
        super(reason);
    }
}
