/** Decodes, orders, routes, retries and acknowledges deliveries, and records them in the inbox. */
@NullMarked
package dev.warren.internal.consume;

import org.jspecify.annotations.NullMarked;
