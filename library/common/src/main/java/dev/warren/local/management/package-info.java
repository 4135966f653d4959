/** A client of RabbitMQ's management API. */
@NullMarked
package dev.warren.local.management;

import org.jspecify.annotations.NullMarked;
