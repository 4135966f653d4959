/** Exports the ledger's entries of a period for bookkeeping, with their tax by rate. */
@NullMarked
package dev.warren.payments.export;

import org.jspecify.annotations.NullMarked;
