package dev.warren.extras.webhooks;

/**
 * The result of one attempt to send a webhook.
 *
 * @since 0.1.0
 */
public enum Delivery {
    /** The receiver accepted the webhook (status 2xx). */
    ACCEPTED,
    /** The receiver permanently rejected this webhook (status 413 or 422). Do not retry it. */
    REFUSED,
    /**
     * The receiver returned a 4xx status, such as 400, that may concern this webhook or all webhooks: many receivers
     * report a wrong signature this way. Retry for a few days.
     */
    OBJECTED,
    /**
     * The receiver did not respond, or its status does not concern this particular webhook (3xx, 5xx, 401, 403, 404,
     * 405, 407, 408, 410 or 429). Retry until the result changes.
     */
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
