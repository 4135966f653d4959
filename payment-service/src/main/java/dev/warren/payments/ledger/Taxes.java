package dev.warren.payments.ledger;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.messaging.UnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The source of the tax of orders. */
interface Taxes {

    /**
     * Returns those of the orders that order-service knows. Blocks for at most five seconds.
     *
     * @return empty if the reply would be too large, which it never is for one order
     * @throws UnavailableException if the request fails for any other reason
     */
    Optional<List<OfOrder>> of(List<UUID> orderIds);
}
