package dev.warren.spring;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.WarrenBuilder;
import org.apiguardian.api.API;

/**
 * Customizes the {@link WarrenBuilder} of a Spring Boot application. Declare it as a bean to configure what annotations
 * and properties do not cover, such as recurring events and request handlers.
 *
 * @since 0.1.0
 */
@FunctionalInterface
@API(status = STABLE)
public interface WarrenCustomizer {

    /** Called once before Warren starts, after listeners and properties have been applied to the builder. */
    void customize(WarrenBuilder service);
}
