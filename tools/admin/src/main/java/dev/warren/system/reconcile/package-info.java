/** Compares the shop's orders and payments with the records of its Stripe account. */
@NullMarked
package dev.warren.system.reconcile;

import org.jspecify.annotations.NullMarked;
