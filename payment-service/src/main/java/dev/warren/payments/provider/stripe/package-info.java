/** Stripe as the payment provider: its API, its webhooks and its settings. Nothing else knows its library. */
@NullMarked
package dev.warren.payments.provider.stripe;

import org.jspecify.annotations.NullMarked;
