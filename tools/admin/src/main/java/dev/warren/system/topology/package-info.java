/** The broker topology of the whole system, derived from the events that each service publishes and consumes. */
@NullMarked
package dev.warren.system.topology;

import org.jspecify.annotations.NullMarked;
