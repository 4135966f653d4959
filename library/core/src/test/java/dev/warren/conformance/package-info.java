/** Runs one workload and one checker over combinations of pools, drivers, databases, brokers and faults. */
@NullMarked
package dev.warren.conformance;

import org.jspecify.annotations.NullMarked;
