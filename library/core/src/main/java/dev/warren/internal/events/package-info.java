/** Converts events to and from messages, traces them, and erases a person's data from stored ones. */
@NullMarked
package dev.warren.internal.events;

import org.jspecify.annotations.NullMarked;
