/** Queues that a service declares outside its definitions. */
@NullMarked
package dev.warren.internal.topology;

import org.jspecify.annotations.NullMarked;
