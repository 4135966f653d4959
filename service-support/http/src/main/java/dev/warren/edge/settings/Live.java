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
 * <p>A service that is a module of this repository follows the settings file if it depends on
 * {@code dev.warren:warren-settings}. That module builds on this HTTP layer, and is not for a service with one of the
 * library's starters. {@code ./warren settings set} validates the settings of the modules on which {@code tools/admin}
 * depends, and needs {@code --own} for any other.
 *
 * @since 0.1.0
 */
@Introspected
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Live {}
