/** Connections to the broker, consumers, the management API, and the exchanges and queues that a service declares. */
@NullMarked
package dev.warren.internal.amqp;

import org.jspecify.annotations.NullMarked;
