/** Requests that may be sent again: under one key they are one; for services whose requests have keys. */
@NullMarked
package dev.warren.edge.idempotency;

import org.jspecify.annotations.NullMarked;
