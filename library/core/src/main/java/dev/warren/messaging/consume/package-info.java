/** Where every consumed event enters and ends: routing, acknowledgement, retries and dead letters. Not API. */
@NullMarked
package dev.warren.messaging.consume;

import org.jspecify.annotations.NullMarked;
