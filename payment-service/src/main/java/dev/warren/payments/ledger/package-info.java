/**
 * The shop's books: an entry for each sale, refund, repayment and chargeback, and for the reversal of one. Entries are
 * only ever added.
 *
 * <p>A trigger queues a {@link dev.warren.payments.ledger.Snapshot} in the transaction that changes a payment, so no
 * checkout or refund waits for the ledger. The {@link dev.warren.payments.ledger.Bookkeeper} later asks order-service
 * for the tax, and adds the entries that {@link dev.warren.payments.ledger.Booking} derives. Payments from before the
 * ledger enter the same queue with their opening state, newest first.
 */
@NullMarked
package dev.warren.payments.ledger;

import org.jspecify.annotations.NullMarked;
