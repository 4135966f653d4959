/** What became of a message, and how long it took, as OpenTelemetry tells it. */
@NullMarked
package dev.warren.messaging.tracing;

import org.jspecify.annotations.NullMarked;
