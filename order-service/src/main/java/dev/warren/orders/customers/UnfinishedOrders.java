package dev.warren.orders.customers;

import dev.warren.edge.paging.PageRequest;
import dev.warren.events.Search;
import dev.warren.events.UserLookup;
import dev.warren.orders.saga.Order;
import dev.warren.orders.shipping.ShippingHolds;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import dev.warren.orders.storage.Phase;
import io.micronaut.context.BeanProvider;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Replies to {@code order.open.v1} with the orders that keep a customer from erasing their account. Thread-safe. */
@Singleton
public final class UnfinishedOrders {

    /** The refusal names only the first few orders. */
    private static final PageRequest FIRST_TO_SHIP = new PageRequest(20, Optional.empty());

    private final Orders orders;

    /** Resolved late, because it needs the saga, which needs this class. */
    private final BeanProvider<ShippingHolds> holds;

    UnfinishedOrders(Orders orders, BeanProvider<ShippingHolds> holds) {
        this.orders = orders;
        this.holds = holds;
    }

    /** Fails if the user has an order to ship and payment-service does not reply. */
    public Search.Hits of(UserLookup user) throws SQLException {
        var own = OrderFilter.ALL.ofUsers(List.of(user.userId().value()));
        // Read first, so that an order that is confirmed between the two queries is not missed by both.
        List<UUID> unsettled = orders.newestIds(own.unsettled(), Optional.empty(), Search.MOST_HITS + 1);
        return new Search.Hits(Stream.concat(
                        unsettled.stream(),
                        toShip(own).stream().map(it -> it.id().value()))
                .distinct()
                .limit(Search.MOST_HITS + 1)
                .toList());
    }

    /** Returns orders that still need their address. An order with a shipping hold does not. */
    private List<Order> toShip(OrderFilter own) throws SQLException {
        var which = own.in(Phase.CONFIRMED).fulfilled(false).where("address_id is not null");
        return holds.get()
                .withoutHeld((below, limit) -> orders.page(which, below, limit), FIRST_TO_SHIP)
                .items();
    }
}
