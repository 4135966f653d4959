/**
 * Sends the log to a collector such as Loki, over OTLP.
 *
 * <p>A service that is a module of this repository needs the dependency {@code dev.warren:warren-logs} and
 * {@code OTEL_LOGS_EXPORTER=otlp}. A service with one of the library's starters uses its framework's export instead.
 */
@NullMarked
package dev.warren.extras.logs;

import org.jspecify.annotations.NullMarked;
