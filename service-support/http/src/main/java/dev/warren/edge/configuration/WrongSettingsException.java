package dev.warren.edge.configuration;

import io.micronaut.context.exceptions.ConfigurationException;
import java.util.List;

/** Ends the start of a service with {@code SETTINGS} and a line for each fault. */
public final class WrongSettingsException extends ConfigurationException {

    WrongSettingsException(List<String> faults) {
        super(("SETTINGS: The service cannot start because of invalid settings"
                        + " (%s). Correct the following and restart:\n%s")
                .formatted(faults.size(), String.join("\n", faults)));
    }
}
