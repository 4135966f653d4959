package dev.warren.edge.settings;

import io.micronaut.core.annotation.Introspected;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a top-level group of settings, a {@code @ConfigurationProperties} record, that is read through {@link LiveSettings}. Each component has a default and is
 * checked by the constructor, independently of the others. Values are logged, so none may be a secret.
 */
@Introspected
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Live {}
