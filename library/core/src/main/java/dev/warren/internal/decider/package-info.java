/** Runs a batch of pure decisions in one transaction, and performs their effects after the commit. */
@NullMarked
package dev.warren.internal.decider;

import org.jspecify.annotations.NullMarked;
