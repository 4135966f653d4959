package dev.warren.orders.http;

import dev.warren.edge.paging.Page;
import dev.warren.edge.security.Caller;
import dev.warren.orders.placing.CheckoutRules;
import dev.warren.orders.saga.Order;
import dev.warren.orders.shipping.ShippingHolds;
import jakarta.inject.Singleton;
import java.util.List;

/** Shows orders as the caller of a request may see them. Thread-safe. */
@Singleton
record OrderViews(CheckoutRules rules, ShippingHolds holds) {

    /** Never blocks. It is for the result of a command, and for an order that is known to have no hold. */
    OrderView withoutHold(Order order, Caller caller) {
        return OrderView.of(order, rules.cancellationWindow(), null, caller.isStaff());
    }

    /** Blocks on payment-service. */
    OrderView of(Order order, Caller caller) {
        return of(Page.all(List.of(order)), caller).items().getFirst();
    }

    /** Blocks on payment-service. */
    Page<OrderView> of(Page<Order> page, Caller caller) {
        var held = holds.of(page.items());
        return page.map(it -> OrderView.of(it, rules.cancellationWindow(), held.get(it.id()), caller.isStaff()));
    }
}
