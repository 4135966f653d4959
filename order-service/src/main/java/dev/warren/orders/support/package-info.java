/** What helps with the call "my order has not come": finding an order, and the list of those that wait. For the HTTP edge. */
@NullMarked
package dev.warren.orders.support;

import org.jspecify.annotations.NullMarked;
