package dev.warren.extras.webhooks;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Signs webhooks as defined by the Standard Webhooks specification. With several secrets, each webhook carries one
 * signature per secret, which lets you rotate a secret without downtime. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Signer {

    private static final String PREFIX = "whsec_";

    private final List<Webhook> keys;

    /**
     * Creates a signer for one or more secrets.
     *
     * @param setting the name of the setting that holds the secrets, used in the error message
     * @param secrets the secrets, separated by spaces
     * @throws IllegalArgumentException if a secret is not {@code whsec_} followed by 24 to 64 bytes in Base64
     */
    public Signer(String setting, String secrets) {
        keys = Stream.of(secrets.strip().split("\\s+"))
                .map(it -> key(it).orElseThrow(() -> new IllegalArgumentException(
                        ("WEBHOOK_SECRET: %s must be whsec_ followed by 24..64 bytes in Base64"
                                        + " but was a different value of %s characters. Generate a secret with:"
                                        + " echo whsec_$(openssl rand -base64 32)")
                                .formatted(setting, it.length()))))
                .toList();
    }

    private static Optional<Webhook> key(String secret) {
        if (!secret.startsWith(PREFIX)) {
            return Optional.empty();
        }
        try {
            byte[] key = Base64.getDecoder().decode(secret.substring(PREFIX.length()));
            return key.length < 24 || key.length > 64 ? Optional.empty() : Optional.of(new Webhook(key));
        } catch (IllegalArgumentException | EmptyWebhookSecretException e) {
            return Optional.empty();
        }
    }

    String sign(String id, long timestamp, String body) {
        var signatures = new StringJoiner(" ");
        try {
            for (Webhook key : keys) {
                signatures.add(key.sign(id, timestamp, body));
            }
        } catch (WebhookSigningException e) {
            throw new IllegalStateException("Webhook " + id + " cannot be signed", e);
        }
        return signatures.toString();
    }
}
