package dev.warren.spring;

import static org.apiguardian.api.API.Status.STABLE;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * On a method of a bean that takes one event: it is called once for each, whoever publishes them, in a transaction with all that it stores and publishes.
 *
 * <p>Called on one thread, event by event: whatever takes long holds up the next. What it throws has the event tried again later, alone; with a
 * {@link dev.warren.messaging.ContradictionException} it is a dead letter at once.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@API(status = STABLE)
public @interface WarrenListener {}
