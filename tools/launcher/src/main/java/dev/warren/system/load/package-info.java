/** Generates the orders of simulated customers. */
@NullMarked
package dev.warren.system.load;

import org.jspecify.annotations.NullMarked;
