/** The events and sagas that a service declares, and what follows from them. */
@NullMarked
package dev.warren.internal.declarations;

import org.jspecify.annotations.NullMarked;
