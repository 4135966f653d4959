/** Keeps the goods of an order from leaving while its money has gone back or is contested. */
@NullMarked
package dev.warren.orders.shipping;

import org.jspecify.annotations.NullMarked;
