/** Keeps a restore from repeating a charge or a refund, by adopting what the provider has already done. */
@NullMarked
package dev.warren.payments.adoption;

import org.jspecify.annotations.NullMarked;
