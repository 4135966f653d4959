/**
 * Keeps a restore from repeating a charge or a refund, by adopting what the provider has already done.
 *
 * <p>An earlier payment is found in three ways. If an order is older than {@code payments.provider.keys-valid-for}, the
 * provider's records are searched for its ID. The payments of the period that a restore lost are listed once, before
 * any charge, in the table {@code lost_payments}. That list also has the hash of each checkout's user and
 * {@code Idempotency-Key}, so a checkout that is repeated within 30 days of the restore adopts the lost order's
 * payment. The provider keeps the lost order's ID on it. A checkout without a key, or whose payment has no hash, is
 * charged again. A payment that cannot simply be adopted is {@linkplain dev.warren.payments.provider.Hold held}.
 *
 * <p>A refund is found by its key, which for a return contains the return's number. Another return under a lost number
 * is therefore offset against the earlier refund. A return becomes a dead letter if its order has no captured payment,
 * or if the payment has recorded another amount under its number.
 */
@NullMarked
package dev.warren.payments.adoption;

import org.jspecify.annotations.NullMarked;
