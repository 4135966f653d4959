/** The state machine of a saga ({@code SagaDecider}), and the store that runs all instances as one decider. */
@NullMarked
package dev.warren.internal.saga;

import org.jspecify.annotations.NullMarked;
