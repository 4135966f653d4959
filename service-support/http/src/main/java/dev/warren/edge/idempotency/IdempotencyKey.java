package dev.warren.edge.idempotency;

/**
 * An idempotency key. The same text from another caller is another key, so no caller gets the response of another.
 *
 * @param caller the token's subject; one for all while the service is unsecured
 * @param key as it was sent
 */
public record IdempotencyKey(String caller, String key) {}
