/** What becomes of a message that could not be handled: three rungs of waiting, then the dead letters. */
@NullMarked
package dev.warren.messaging.retry;

import org.jspecify.annotations.NullMarked;
