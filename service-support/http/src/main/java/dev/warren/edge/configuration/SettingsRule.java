package dev.warren.edge.configuration;

import jakarta.inject.Singleton;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a bean whose constructor refuses what settings say together, or settings of others. It is made before all others, and what it throws is
 * said with everything else that is wrong.
 */
@Singleton
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SettingsRule {}
