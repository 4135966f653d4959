/** Rate limits and circuit breakers for handlers and effects. */
@NullMarked
package dev.warren.internal.limit;

import org.jspecify.annotations.NullMarked;
