/** Starts, stops and restarts the parts of a service. Every other package may use it, so it depends on none of them. */
@NullMarked
package dev.warren.messaging.supervision;

import org.jspecify.annotations.NullMarked;
