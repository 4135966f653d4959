package dev.warren.users.domain;

import dev.warren.edge.idempotency.IdempotencyKey;
import dev.warren.events.UserId;
import dev.warren.users.domain.UserInput.RegisterUser;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * What is remembered of a request under an idempotency key, so that the same request is answered the same and another is refused.
 * Hashes only (SHA-256, hexadecimal): what was sent is personal, and so may be the key.
 *
 * @param userId who was registered
 * @param requestHash null once they are erased
 * @param unlimited whether the request had no credit limit; null in rows of data format 13 or earlier, which stored such
 *     a request as one for EUR 0.00
 */
public record Registration(
        UserId userId,
        String keyHash,
        @Nullable String requestHash,
        @Nullable Boolean unlimited,
        Instant at) {

    static Registration of(RegisterUser command, IdempotencyKey key, Instant now) {
        return new Registration(command.userId(), hash(key), requestHash(command), command.creditLimit() == null, now);
    }

    /** Of the key and whose it is; a key has no control character. */
    public static String hash(IdempotencyKey key) {
        return sha256(key.caller() + '\0' + key.key());
    }

    /** Whether the command asks for the same, however it was spelled, as far as is remembered. */
    public boolean isOf(RegisterUser command) {
        return requestHash == null
                || (requestHash.equals(requestHash(command))
                        && (unlimited == null || unlimited == (command.creditLimit() == null)));
    }

    /** Money has the decimals of its currency by now, and no control character can be part of a name or an address. */
    private static String requestHash(RegisterUser command) {
        var profile = command.profile();
        return sha256(profile.name()
                + '\0'
                + profile.email()
                + '\0'
                + Credit.upTo(command.creditLimit()).limitOrZero());
    }

    private static String sha256(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", e);
        }
    }
}
