/**
 * Tests deciders without a broker or database, step by step with {@link dev.warren.simulation.Story}, under injected
 * faults with {@link dev.warren.simulation.Simulation}, or in every order with {@link
 * dev.warren.simulation.SagaVerifier} and {@link dev.warren.simulation.DeciderVerifier}.
 */
@NullMarked
package dev.warren.simulation;

import org.jspecify.annotations.NullMarked;
