package dev.warren.edge.security;

import com.nimbusds.jwt.JWTClaimsSet;
import dev.warren.internal.connections.Failures;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.security.config.SecurityConfiguration;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Token verification, under {@code edge.security}. These settings apply when {@code micronaut.security.enabled} is
 * true. Set exactly one of {@code secret}, {@code secret-file} and {@code jwks-url}.
 *
 * @param secret The HS256 secret shared with the token issuer, at least 32 bytes with 12 distinct characters.
 * @param secretFile A file that contains the HS256 secret.
 * @param jwksUrl The URL of the issuer's public keys, for RS256, PS256 and ES256. The keys are cached, so the URL can
 *     be temporarily unavailable.
 * @param issuer The required value of a token's {@code iss} claim.
 * @param audience A value that a token's {@code aud} claim must contain, or several accepted values separated by
 *     commas. An access token of Amazon Cognito that has no {@code aud} must have one of them as its {@code client_id}.
 */
@ConfigurationProperties("edge.security")
@Requires(beans = SecurityConfiguration.class)
public record SecuritySettings(
        @Nullable String secret,
        @Nullable Path secretFile,
        @Nullable URL jwksUrl,
        @Bindable(defaultValue = DEFAULT_NAME) String issuer,
        @Bindable(defaultValue = DEFAULT_NAME) String audience) {

    /** The default issuer and audience. */
    public static final String DEFAULT_NAME = "warren";

    public SecuritySettings {
        // An empty variable is none.
        secret = secret == null || secret.isBlank() ? null : secret;
        long keys =
                Stream.of(secret, secretFile, jwksUrl).filter(it -> it != null).count();
        if (keys != 1) {
            throw new ConfigurationException("SECURITY_KEY: When micronaut.security.enabled is true, exactly one of"
                    + " edge.security.secret, .secret-file and .jwks-url must be set but there were " + keys);
        }
        // Now, not with the first request.
        signingSecret(secret, secretFile);
    }

    /** Whether a token was issued for this service. */
    boolean isAudienceOf(JWTClaimsSet token) {
        // With an aud, client_id names the caller and not the recipient. Only Cognito sets token_use.
        List<?> recipients = token.getAudience().isEmpty() && "access".equals(token.getClaim("token_use"))
                ? Stream.ofNullable(token.getClaim("client_id")).toList()
                : token.getAudience();
        return Stream.of(audience.split(","))
                .map(String::strip)
                .anyMatch(it -> !it.isEmpty() && recipients.contains(it));
    }

    /** Returns the HMAC-SHA256 of a text in hexadecimal, or empty if the issuer publishes its keys. */
    public Optional<String> sign(String text) {
        return signingSecret().map(it -> it.sign(text));
    }

    /** Not for logs; empty if the issuer publishes its keys. */
    Optional<SigningSecret> signingSecret() {
        return signingSecret(secret, secretFile);
    }

    private static Optional<SigningSecret> signingSecret(@Nullable String secret, @Nullable Path file) {
        return Optional.ofNullable(secret)
                .or(() -> Optional.ofNullable(file).map(SecuritySettings::read))
                .map(SigningSecret::new);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new ConfigurationException(
                    "SECURITY_KEY: The setting edge.security.secret-file must be a file that this service can read but was %s (%s)"
                            .formatted(file, Failures.describe(e)),
                    e);
        }
    }

    @Override
    public String toString() {
        return "tokens of %s for %s by %s".formatted(issuer, audience, jwksUrl == null ? "a secret" : jwksUrl);
    }
}
