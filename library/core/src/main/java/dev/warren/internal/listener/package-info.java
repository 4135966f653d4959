/** Turns the annotated listener methods of any framework into handlers. */
@NullMarked
package dev.warren.internal.listener;

import org.jspecify.annotations.NullMarked;
