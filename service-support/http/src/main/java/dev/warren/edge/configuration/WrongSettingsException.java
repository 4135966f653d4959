package dev.warren.edge.configuration;

import io.micronaut.context.exceptions.ConfigurationException;
import java.util.List;

/** A service cannot start with its settings: {@code SETTINGS}, with a line for each fault. Whoever started it mends them and starts it again. */
public final class WrongSettingsException extends ConfigurationException {

    WrongSettingsException(List<String> faults) {
        super(("SETTINGS: The service cannot start because of invalid settings"
                        + " (%s). Correct the following and restart:\n%s")
                .formatted(faults.size(), String.join("\n", faults)));
    }
}
