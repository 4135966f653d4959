/**
 * Stores one notification for each order and outcome, and sends it as soon as the user has an address. Other services
 * reach this one only over HTTP and the broker.
 *
 * <p>The service ignores the name and email address in a message that it handles after the user's erasure. If handling
 * that message fails, the whole message still stays in the outbox table until its retries end.
 */
@NullMarked
package dev.warren.notifications;

import org.jspecify.annotations.NullMarked;
