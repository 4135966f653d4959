package dev.warren.micronaut;

import dev.warren.WarrenBuilder;

/**
 * Customizes the {@link WarrenBuilder} of a Micronaut application. Declare it as a bean to list the events that the
 * application {@linkplain WarrenBuilder#publishes publishes}, and to configure what annotations and properties do not
 * cover, such as recurring events and request handlers.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface WarrenCustomizer {

    /** Called once before Warren starts, after listeners and properties have been applied to the builder. */
    void customize(WarrenBuilder service);
}
