package dev.warren.orders.http;

import dev.warren.edge.paging.Page;
import dev.warren.edge.security.Roles;
import dev.warren.orders.placing.CheckoutRules;
import dev.warren.orders.saga.Order;
import dev.warren.orders.shipping.ShippingHolds;
import io.micronaut.http.HttpRequest;
import io.micronaut.security.authentication.Authentication;
import jakarta.inject.Singleton;
import java.util.List;

/** Shows orders as the caller of a request may see them. Thread-safe. */
@Singleton
record OrderViews(CheckoutRules rules, ShippingHolds holds) {

    /** Never blocks. It is for the result of a command, and for an order that is known to have no hold. */
    OrderView withoutHold(Order order, HttpRequest<?> http) {
        return OrderView.of(order, rules.cancellationWindow(), null, isStaff(http));
    }

    /** Blocks on payment-service. */
    OrderView of(Order order, HttpRequest<?> http) {
        return of(Page.all(List.of(order)), http).items().getFirst();
    }

    /** Blocks on payment-service. */
    Page<OrderView> of(Page<Order> page, HttpRequest<?> http) {
        var held = holds.of(page.items());
        return page.map(it -> OrderView.of(it, rules.cancellationWindow(), held.get(it.id()), isStaff(http)));
    }

    private static boolean isStaff(HttpRequest<?> http) {
        return http.getUserPrincipal(Authentication.class)
                .map(token -> token.getRoles().contains(Roles.SUPPORT)
                        || token.getRoles().contains(Roles.OPERATOR))
                .orElse(true);
    }
}
