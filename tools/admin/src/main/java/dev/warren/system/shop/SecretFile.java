package dev.warren.system.shop;

import dev.warren.edge.security.SigningSecret;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.files.TextFile;
import io.micronaut.context.exceptions.ConfigurationException;
import java.nio.file.Path;
import java.time.Clock;

/** A file that contains the secret which signs tokens. */
public final class SecretFile {

    private SecretFile() {}

    /** @throws LocalException {@code NO_SECRET} if the file cannot be read, or holds one that services refuse */
    public static TokenSigner signer(Path secretFile) {
        try {
            return new TokenSigner(new SigningSecret(new TextFile(secretFile).read()), Clock.systemUTC());
        } catch (LocalException | ConfigurationException e) {
            throw new LocalException(
                    "NO_SECRET", secretFile + " must contain a valid signing secret. Cause: " + e.getMessage(), e);
        }
    }
}
