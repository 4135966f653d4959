/** Who is alive: every instance says so on a fanout exchange, and every instance listens. */
@NullMarked
package dev.warren.messaging.registry;

import org.jspecify.annotations.NullMarked;
