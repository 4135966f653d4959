package dev.warren.spring;

import dev.warren.WarrenBuilder;

/** A bean that adds what annotations and properties do not: retries, recurring events, answers to requests. */
@FunctionalInterface
public interface WarrenCustomizer {

    /** Called once, before the start. */
    void customize(WarrenBuilder service);
}
