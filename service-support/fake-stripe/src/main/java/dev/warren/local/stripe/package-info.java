/** A stand-in for the part of Stripe's API that takes and returns money, as unkind as the original. For tests and local runs. */
@NullMarked
package dev.warren.local.stripe;

import org.jspecify.annotations.NullMarked;
