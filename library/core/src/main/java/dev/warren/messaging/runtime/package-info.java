/** Assembles the parts of a service, starts them in order and stops them in reverse order. */
@NullMarked
package dev.warren.messaging.runtime;

import org.jspecify.annotations.NullMarked;
