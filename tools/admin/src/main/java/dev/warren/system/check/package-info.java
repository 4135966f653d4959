/** The consistency checker: the evidence of a run and its invariants, checked without any of the services' code. */
@NullMarked
package dev.warren.system.check;

import org.jspecify.annotations.NullMarked;
