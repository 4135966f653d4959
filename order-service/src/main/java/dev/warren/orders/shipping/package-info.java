/** Checks with the other services before goods leave or come back. */
@NullMarked
package dev.warren.orders.shipping;

import org.jspecify.annotations.NullMarked;
