/** Stores saga instances, and runs them as one decider. */
@NullMarked
package dev.warren.internal.saga;

import org.jspecify.annotations.NullMarked;
