package dev.warren.orders.shipping;

import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.PaymentHolds;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.saga.LineCount;
import dev.warren.orders.saga.Order;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks payment-service which orders must not be shipped. The answer is never stored: a copy that followed the events
 * would lag behind a refund, and would lack those that are pending. Blocks until the reply arrives. Thread-safe.
 */
@Singleton
public final class ShippingHolds {

    private static final Logger log = LoggerFactory.getLogger(ShippingHolds.class);
    private static final Request<PaymentHolds, PaymentHolds.Found> HOLDS =
            EventContract.request(Catalogue.PAYMENT_HOLDS);
    private static final Duration DEADLINE_TO_SHOW = Duration.ofMillis(500);
    private static final Duration DEADLINE_TO_SHIP = Duration.ofSeconds(5);

    private final Requests requests;

    ShippingHolds(Requests requests) {
        this.requests = requests;
    }

    /** Reads orders, newest first. */
    public interface Source {
        Page<Order> page(Optional<UUID> below, int limit) throws SQLException;
    }

    /** Returns the holds of these orders, which are {@code UNKNOWN} if payment-service does not reply quickly. */
    public Map<OrderId, ShippingHold> of(List<Order> orders) {
        try {
            return ask(orders, DEADLINE_TO_SHOW);
        } catch (UnavailableException e) {
            log.debug("The shipping holds are shown as unknown", e);
            return orders.stream()
                    .filter(ShippingHolds::canBeHeld)
                    .collect(Collectors.toMap(Order::id, it -> ShippingHold.UNKNOWN));
        }
    }

    /**
     * @throws ProblemException 409 if the order is held
     * @throws UnavailableException if payment-service does not reply
     */
    public void requireNone(Order order) {
        ShippingHold hold = ask(List.of(order), DEADLINE_TO_SHIP).get(order.id());
        if (hold != null) {
            String cause = hold == ShippingHold.REFUNDED
                    ? "its whole payment is refunded or is owed to the customer"
                    : "its payment is disputed or charged back";
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "SHIPPING_HOLD",
                    "order %s cannot be fulfilled, because %s. Do not ship it; cancel it if it will never be shipped"
                            .formatted(order.id(), cause));
        }
    }

    /** @throws UnavailableException if payment-service does not reply */
    public List<Order> withoutHeld(List<Order> orders) {
        var holds = ask(orders, DEADLINE_TO_SHIP);
        return orders.stream().filter(it -> !holds.containsKey(it.id())).toList();
    }

    /**
     * Reads past the held orders until the page is full, by count or by size, or no orders remain.
     *
     * @throws UnavailableException if payment-service does not reply
     */
    public Page<Order> withoutHeld(Source source, PageRequest page) throws SQLException {
        var found = new ArrayList<Order>();
        Optional<UUID> below = page.after();
        int limit = page.limit() + 1;
        while (true) {
            Page<Order> read = source.page(below, limit);
            found.addAll(withoutHeld(read.items()));
            if (found.size() > page.limit() || read.nextCursor() == null) {
                return Page.of(found, page, it -> it.id().value());
            }
            if (read.items().size() < limit && !found.isEmpty()) {
                return new Page<>(found, read.nextCursor());
            }
            below = Optional.of(read.items().getLast().id().value());
            limit = Math.min(2 * limit, PaymentHolds.MOST_ORDERS);
        }
    }

    private Map<OrderId, ShippingHold> ask(List<Order> orders, Duration deadline) {
        var ids = orders.stream()
                .filter(ShippingHolds::canBeHeld)
                .map(it -> it.id().value())
                .toList();
        if (ids.isEmpty()) {
            return Map.of();
        }
        try {
            return holds(
                    orders, requests.ask(HOLDS, new PaymentHolds(ids), deadline).join());
        } catch (CompletionException e) {
            throw new UnavailableException(
                    "payment-service did not reply, so refunds and disputes cannot be checked",
                    Duration.ofSeconds(2),
                    e.getCause());
        }
    }

    /** A refund does not hold free units, such as a gift that remains after the paid lines were cancelled. */
    static Map<OrderId, ShippingHold> holds(List<Order> orders, PaymentHolds.Found found) {
        var holds = new HashMap<OrderId, ShippingHold>();
        found.refunded().forEach(id -> holds.put(new OrderId(id), ShippingHold.REFUNDED));
        for (Order order : orders) {
            if (holds.containsKey(order.id()) && !hasPaidUnitsOpen(order)) {
                holds.remove(order.id());
            }
        }
        found.disputed().forEach(id -> holds.put(new OrderId(id), ShippingHold.DISPUTED));
        return holds;
    }

    private static boolean hasPaidUnitsOpen(Order order) {
        List<OrderLine> lines = order.purchase().lines();
        List<LineCount> counts = LineCount.of(order);
        return IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).kind() == OrderLine.Kind.GOODS)
                .anyMatch(i -> counts.get(i).open() > 0 && lines.get(i).amount().isPositive());
    }

    private static boolean canBeHeld(Order order) {
        return order instanceof Order.Confirmed
                && order.fulfilledAt() == null
                && !order.purchase().total().isZero();
    }
}
