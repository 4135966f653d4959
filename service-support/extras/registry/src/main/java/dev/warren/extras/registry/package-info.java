/** Lets services that speak no AMQP register, renew, leave and watch. */
@NullMarked
package dev.warren.extras.registry;

import org.jspecify.annotations.NullMarked;
