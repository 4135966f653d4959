package dev.warren.spring;

import dev.warren.WarrenBuilder;

/**
 * Customizes the {@link WarrenBuilder} of a Spring Boot application. Declare it as a bean to configure what annotations
 * and properties do not cover, such as recurring events and request handlers.
 *
 * <p>Declare the effect handlers of sagas as beans instead, because those that are added here do not wait until
 * {@link WarrenTemplate} is usable.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface WarrenCustomizer {

    /** Called once before Warren starts, after listeners and properties have been applied to the builder. */
    void customize(WarrenBuilder service);
}
