package dev.warren.edge.settings;

import io.micronaut.core.annotation.Introspected;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a top-level {@code @ConfigurationProperties} record whose values can change at runtime. Read the current values
 * through {@link LiveSettings}. Each component must have a default, and the constructor must validate it independently
 * of the other components. Values are logged, so the record must not contain secrets.
 *
 * @since 0.1.0
 */
@Introspected
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Live {}
