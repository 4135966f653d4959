package dev.warren.system.launcher;

import dev.warren.system.shop.SecretFile;
import java.nio.file.Path;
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

    /** Lets a custom service register for as long as a local system can be expected to run. */
    String registrant(String service) {
        return SecretFile.signer(secretFile()).registrant(service, Duration.ofDays(365));
    }

    /** Returns the token that the commands send to a secured system. */
    Optional<String> ours(State state) {
        return state.secured()
                ? Optional.of(SecretFile.signer(secretFile()).operator("warren", A_DAY))
                : Optional.empty();
    }
}
