/** The background job that keeps the outbox moving. Not API. */
@NullMarked
package dev.warren.internal.publish;

import org.jspecify.annotations.NullMarked;
