/** Turns the annotated listener methods of a framework adapter into handlers. */
@NullMarked
package dev.warren.listeners;

import org.jspecify.annotations.NullMarked;
