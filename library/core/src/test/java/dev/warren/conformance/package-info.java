/** Runs workloads and one checker over combinations of environments, and over pairs of features. */
@NullMarked
package dev.warren.conformance;

import org.jspecify.annotations.NullMarked;
