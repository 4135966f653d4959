/** Keeps the next occurrence of each recurring event in the outbox. Not API. */
@NullMarked
package dev.warren.messaging.recurring;

import org.jspecify.annotations.NullMarked;
