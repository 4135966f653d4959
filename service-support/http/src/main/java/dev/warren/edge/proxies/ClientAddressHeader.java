package dev.warren.edge.proxies;

import dev.warren.edge.configuration.SettingsRule;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.exceptions.ConfigurationException;

/** Refuses Micronaut's setting, which {@link Proxies} would silently ignore. */
@SettingsRule
@Requires(property = ClientAddressHeader.SETTING, pattern = ".+")
final class ClientAddressHeader {

    static final String SETTING = "micronaut.server.client-address-header";

    /** @throws ConfigurationException {@code TRUSTED_PROXIES} */
    ClientAddressHeader() {
        throw new ConfigurationException("TRUSTED_PROXIES: The setting " + SETTING + " is not supported, because any"
                + " client can send that header. Remove it, and list your proxies in edge.proxies.trusted");
    }
}
