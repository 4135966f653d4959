/** What order-service does at its first start after a restore. */
@NullMarked
package dev.warren.orders.restore;

import org.jspecify.annotations.NullMarked;
