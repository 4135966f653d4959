/** Exports the sales, refunds and chargebacks of a period for bookkeeping, with their tax by rate. */
@NullMarked
package dev.warren.payments.export;

import org.jspecify.annotations.NullMarked;
