/** Connections to the broker: supervised, verified, and never given up. */
@NullMarked
package dev.warren.messaging.broker;

import org.jspecify.annotations.NullMarked;
