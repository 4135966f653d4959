/** Rate limits and circuit breakers for handlers and effects. */
@NullMarked
package dev.warren.messaging.limit;

import org.jspecify.annotations.NullMarked;
