/** Measures health by progress: the age of the oldest unfinished work. Not API. */
@NullMarked
package dev.warren.messaging.health;

import org.jspecify.annotations.NullMarked;
