package dev.warren.edge.settings;

import static org.apiguardian.api.API.Status.STABLE;

import io.micronaut.core.annotation.Introspected;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * On a top-level group of settings, a {@code @ConfigurationProperties} record, that is read through {@link LiveSettings}. Each component has a default and is
 * checked by the constructor, independently of the others. Values are logged, so none may be a secret.
 */
@Introspected
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@API(status = STABLE)
public @interface Live {}
