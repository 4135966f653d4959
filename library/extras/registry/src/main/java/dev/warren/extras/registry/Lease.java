package dev.warren.extras.registry;

import io.micronaut.core.annotation.Introspected;
import java.util.UUID;

/**
 * A place in the registry, for as long as it is renewed.
 *
 * @param id of the instance, with which it leaves
 * @param address at which it is called
 */
@Introspected
record Lease(UUID id, String address, long renewSeconds) {}
