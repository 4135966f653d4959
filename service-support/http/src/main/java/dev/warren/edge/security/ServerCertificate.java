package dev.warren.edge.security;

import dev.warren.edge.configuration.SettingsRule;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.exceptions.ConfigurationException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses to start with HTTPS but without a certificate. The server itself would fail without naming the cause. */
@SettingsRule
@Requires(property = "micronaut.server.ssl.enabled", value = "true")
@Requires(property = "micronaut.server.ssl.key-name", value = "server")
final class ServerCertificate {

    /** @throws ConfigurationException {@code SERVER_CERTIFICATE} */
    ServerCertificate(@Value("${micronaut.certificate.file.server.path:}") String file) {
        if (file.isBlank() || !Files.isReadable(Path.of(file))) {
            throw new ConfigurationException(("SERVER_CERTIFICATE: When micronaut.server.ssl.enabled is true,"
                            + " micronaut.certificate.file.server.path must be a readable file with"
                            + " the private key and certificate but was \"%s\"")
                    .formatted(file));
        }
    }
}
