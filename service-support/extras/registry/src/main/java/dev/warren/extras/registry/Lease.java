package dev.warren.extras.registry;

import io.micronaut.core.annotation.Introspected;
import java.util.UUID;

/**
 * The registration of an instance. It expires unless the instance renews it.
 *
 * @param id The instance ID. Use it to deregister the instance.
 * @param address The address to which the gateway sends requests for the instance.
 */
@Introspected
record Lease(UUID id, String address, long renewSeconds) {}
