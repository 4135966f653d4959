/** Starts and stops local RabbitMQ and PostgreSQL servers. */
@NullMarked
package dev.warren.local.internal.servers;

import org.jspecify.annotations.NullMarked;
