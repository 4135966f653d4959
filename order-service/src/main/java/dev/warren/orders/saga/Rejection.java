package dev.warren.orders.saga;

/**
 * The refusal of a change. Its reason reads {@code CODE: sentence}, with the code of the HTTP problem. If a field is at
 * fault, the sentence begins with its name.
 */
public final class Rejection extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param code the code of the HTTP problem */
    Rejection(String code, String sentence) {
        super(code + ": " + sentence, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    static Rejection conflict(String sentence) {
        return new Rejection("CONFLICT", sentence);
    }

    /** @param reason the rule and the actual value, worded to follow the field's name */
    static Rejection invalid(String field, String reason) {
        return new Rejection("INVALID_VALUE", field + " " + reason);
    }

    /** @param first what the key's first request recorded */
    static Rejection keyReused(String first) {
        return new Rejection(
                "IDEMPOTENCY_KEY_REUSED",
                "Idempotency-Key was already used for %s with a different request. Use a new key for a new request"
                        .formatted(first));
    }
}
