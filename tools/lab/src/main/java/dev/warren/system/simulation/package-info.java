/** The whole system in one thread: production's decisions and batches, and a simulated world around them that fails in every way it may. */
@NullMarked
package dev.warren.system.simulation;

import org.jspecify.annotations.NullMarked;
