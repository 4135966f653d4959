package dev.warren.payments.domain;

import dev.warren.edge.caching.ExpectedVersion;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who sent a command, and what they saw.
 *
 * @param author the name in the operator's token; null in an unsecured shop
 * @param requestId differs between a request and its repetition
 */
public record Sender(
        @Nullable String author, @Nullable String idempotencyKey, UUID requestId, ExpectedVersion version) {

    public static final Sender UNKNOWN = new Sender(null, null, new UUID(0, 0), ExpectedVersion.NONE);
}
