/** Validates, prices and submits new orders. Start with {@link dev.warren.orders.placing.Placing}. */
@NullMarked
package dev.warren.orders.placing;

import org.jspecify.annotations.NullMarked;
