/** Approves an order only if its units can be reserved. Start with {@link com.example.stock.Approver}. */
@NullMarked
package com.example.stock;

import org.jspecify.annotations.NullMarked;
