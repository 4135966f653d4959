/** Stores events in the outbox, and relays them to the broker after the commit. */
@NullMarked
package dev.warren.internal.publish;

import org.jspecify.annotations.NullMarked;
