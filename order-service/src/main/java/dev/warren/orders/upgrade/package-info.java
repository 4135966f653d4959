/** What a shop must decide before this release replaces an earlier one. */
@NullMarked
package dev.warren.orders.upgrade;

import org.jspecify.annotations.NullMarked;
