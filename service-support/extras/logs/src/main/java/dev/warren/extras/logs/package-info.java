/** Sends the log to a collector such as Loki, over OTLP. */
@NullMarked
package dev.warren.extras.logs;

import org.jspecify.annotations.NullMarked;
