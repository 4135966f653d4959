package dev.warren.system.launcher;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import io.micronaut.context.exceptions.ConfigurationException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Tokens for the services of this machine, which share the secret in {@code .warren/secrets/tokens}. */
public record LocalTokens(Home home) {

    private static final String SECRET = "tokens";

    /** Longer than any command runs. */
    private static final Duration A_DAY = Duration.ofDays(1);

    /** The file with the secret; it is generated at its first use. */
    public Path secretFile() {
        home.secret(SECRET);
        return home.secrets().resolve(SECRET);
    }

    boolean hasSecret() {
        return home.hasSecret(SECRET);
    }

    /** @throws LocalException {@code NO_SECRET} if the file cannot be read, or holds one that services refuse */
    public static TokenSigner signer(Path secretFile) {
        try {
            return new TokenSigner(new SigningSecret(new TextFile(secretFile).read()), Clock.systemUTC());
        } catch (LocalException | ConfigurationException e) {
            throw new LocalException(
                    "NO_SECRET", secretFile + " must contain a valid signing secret. Cause: " + e.getMessage(), e);
        }
    }

    /** Lets a custom service register for as long as a local system can be expected to run. */
    String registrant(String service) {
        return signer(secretFile()).registrant(service, Duration.ofDays(365));
    }

    /** What our own commands show to services that ask for a token. */
    Optional<String> ours(State state) {
        return state.secured() ? Optional.of(signer(secretFile()).operator("warren", A_DAY)) : Optional.empty();
    }
}
