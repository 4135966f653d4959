/** Tests of deciders that need nothing running: {@link dev.warren.simulation.Story} step by step, {@link dev.warren.simulation.Simulation} under faults. */
@NullMarked
package dev.warren.simulation;

import org.jspecify.annotations.NullMarked;
