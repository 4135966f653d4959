package dev.warren.payments.ledger;

import org.jspecify.annotations.Nullable;

/**
 * Returned units of one line of an order.
 *
 * @param sku null for a line that is not an article, such as shipping
 */
public record Units(int line, @Nullable String sku, int quantity) {}
