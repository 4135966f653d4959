/** The chaos run for handlers: a service whose handlers misbehave, the faults around it, and the checker. */
@NullMarked
package dev.warren.system.chaos.handlers;

import org.jspecify.annotations.NullMarked;
