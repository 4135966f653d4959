package dev.warren.extras.webhooks;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** What came of one attempt to send a webhook. */
@API(status = STABLE)
public enum Delivery {
    ACCEPTED,
    /** The receiver will never take this one. */
    REFUSED,
    /** The receiver objects to this one, or to all: many answer a wrong signature with 400. Worth trying again for some days. */
    OBJECTED,
    /** No answer, or none about this webhook: to be sent again until there is one. */
    UNAVAILABLE;

    static Delivery of(int status) {
        return switch (status) {
            case 413, 422 -> REFUSED;
            case 401, 403, 404, 405, 407, 408, 410, 429 -> UNAVAILABLE;
            default ->
                switch (status / 100) {
                    case 2 -> ACCEPTED;
                    case 4 -> OBJECTED;
                    default -> UNAVAILABLE;
                };
        };
    }
}
