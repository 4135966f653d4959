/** Runs the application's handlers on their own threads, each message in its own transaction with its inbox row. */
@NullMarked
package dev.warren.messaging.handlers;

import org.jspecify.annotations.NullMarked;
