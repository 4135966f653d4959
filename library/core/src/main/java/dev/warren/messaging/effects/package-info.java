/** Calls to the outside world, made after the commit that asked for them. */
@NullMarked
package dev.warren.messaging.effects;

import org.jspecify.annotations.NullMarked;
