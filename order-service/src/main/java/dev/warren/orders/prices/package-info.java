/** The price list: what an article costs, and when. For the HTTP edge, and for tools that read a file of prices. */
@NullMarked
package dev.warren.orders.prices;

import org.jspecify.annotations.NullMarked;
