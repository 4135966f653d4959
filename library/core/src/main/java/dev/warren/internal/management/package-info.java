/** A client of RabbitMQ's management API. */
@NullMarked
package dev.warren.internal.management;

import org.jspecify.annotations.NullMarked;
