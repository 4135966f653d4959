/** Runs handlers and listeners, each message in the transaction of its inbox row. */
@NullMarked
package dev.warren.internal.handlers;

import org.jspecify.annotations.NullMarked;
