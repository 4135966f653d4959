package dev.warren.orders.customers;

import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.PaymentHolds;
import dev.warren.events.Search;
import dev.warren.events.UserLookup;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderStatus;
import dev.warren.orders.shipping.HoldRules;
import dev.warren.orders.storage.OrderFilter;
import dev.warren.orders.storage.Orders;
import io.micronaut.context.BeanProvider;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Replies to {@code order.open.v1} with the orders that prevent a customer's erasure. Thread-safe. */
@Singleton
public final class UnfinishedOrders {

    private static final Request<PaymentHolds, PaymentHolds.Found> HOLDS =
            EventContract.request(Catalogue.PAYMENT_HOLDS);
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final Orders orders;

    /** Resolved late, because it needs the saga, which needs this class. */
    private final BeanProvider<Requests> requests;

    UnfinishedOrders(Orders orders, BeanProvider<Requests> requests) {
        this.orders = orders;
        this.requests = requests;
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

    /** Returns the newest orders that still need their address. */
    private List<Order> toShip(OrderFilter own) throws SQLException {
        var which = own.withStatus(OrderStatus.CONFIRMED).fulfilled(false).where("address_id is not null");
        Optional<UUID> below = Optional.empty();
        while (true) {
            Page<Order> page = orders.page(which, below, PageRequest.MAX_LIMIT);
            List<Order> open = withoutRefunded(page.items());
            if (!open.isEmpty() || page.nextCursor() == null) {
                return open;
            }
            below = Optional.of(page.items().getLast().id().value());
        }
    }

    /** A hold for a part of the payment does not count: an operator has yet to decide whether the order ships. */
    private List<Order> withoutRefunded(List<Order> confirmed) {
        List<UUID> paid = confirmed.stream()
                .filter(HoldRules::canBeHeld)
                .map(it -> it.id().value())
                .toList();
        if (paid.isEmpty()) {
            return confirmed;
        }
        PaymentHolds.Found found =
                requests.get().ask(HOLDS, new PaymentHolds(paid), DEADLINE).join();
        var ofWholePayment = new PaymentHolds.Found(found.refunded(), found.disputed());
        return confirmed.stream()
                .filter(it -> HoldRules.hold(it, ofWholePayment).isEmpty())
                .toList();
    }
}
