package dev.warren.spring;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.WarrenBuilder;
import org.apiguardian.api.API;

/** A bean that adds what annotations and properties do not: retries, recurring events, answers to requests. */
@FunctionalInterface
@API(status = STABLE)
public interface WarrenCustomizer {

    /** Called once, before the start. */
    void customize(WarrenBuilder service);
}
