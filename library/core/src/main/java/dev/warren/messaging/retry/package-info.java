/** Creates the retries and dead letters of messages that could not be handled. */
@NullMarked
package dev.warren.messaging.retry;

import org.jspecify.annotations.NullMarked;
