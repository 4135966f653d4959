/** Pauses of handlers that apply to all instances of a service. */
@NullMarked
package dev.warren.internal.pause;

import org.jspecify.annotations.NullMarked;
