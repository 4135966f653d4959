/** Events as messages: CloudEvents 1.0 in binary mode over AMQP 0-9-1. */
@NullMarked
package dev.warren.messaging.events;

import org.jspecify.annotations.NullMarked;
