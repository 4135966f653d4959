/** Stores the instances of all sagas of a service in one table, and runs them as one decider on the engine. */
@NullMarked
package dev.warren.saga.store;

import org.jspecify.annotations.NullMarked;
