/** Types for writing handlers and sagas, such as deciders, retry schedules and interceptors. */
@NullMarked
package dev.warren.messaging;

import org.jspecify.annotations.NullMarked;
