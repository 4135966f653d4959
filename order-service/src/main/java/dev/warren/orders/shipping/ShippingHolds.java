package dev.warren.orders.shipping;

import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentHolds;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.Requests;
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
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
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
            return holds(orders, DEADLINE_TO_SHOW);
        } catch (UnavailableException e) {
            log.debug("The shipping holds are shown as unknown", e);
            return orders.stream()
                    .filter(HoldRules::canBeHeld)
                    .collect(Collectors.toMap(Order::id, it -> ShippingHold.UNKNOWN));
        }
    }

    /**
     * @param despite the hold that an operator has chosen to ignore, or null
     * @throws ProblemException 409 if the order has another hold
     * @throws UnavailableException if payment-service does not reply
     */
    public void requireNone(Order order, @Nullable ShippingHold despite) {
        var found = ask(Stream.of(order).filter(HoldRules::canBeHeld), DEADLINE_TO_SHIP);
        HoldRules.obstacle(order, found, despite).ifPresent(hold -> {
            String cause = switch (hold) {
                case REFUNDED -> "the money for its open units has gone back or is owed to the customer";
                case DISPUTED -> "its payment is disputed or charged back";
                case OTHER_MODE -> "it was paid in Stripe's other mode, test or live";
                case UNKNOWN -> "its payment could not be checked";
            };
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    "SHIPPING_HOLD",
                    ("order %s cannot be fulfilled, because %s. Do not ship it. An operator can cancel its open units,"
                                    + " or ship it anyway with \"despiteHold\": \"%s\"")
                            .formatted(order.id(), cause, hold));
        });
    }

    /**
     * Returns what has gone back of the order's payment without naming units.
     *
     * @throws UnavailableException if payment-service does not reply
     */
    public Money unassigned(Order order) {
        var paid = Stream.of(order).filter(it -> !it.purchase().total().isZero());
        return HoldRules.unassigned(order, ask(paid, DEADLINE_TO_SHIP));
    }

    /** @throws UnavailableException if payment-service does not reply */
    public List<Order> withoutHeld(List<Order> orders) {
        var holds = holds(orders, DEADLINE_TO_SHIP);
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

    private Map<OrderId, ShippingHold> holds(List<Order> orders, Duration deadline) {
        var found = ask(orders.stream().filter(HoldRules::canBeHeld), deadline);
        var holds = new HashMap<OrderId, ShippingHold>();
        orders.forEach(order -> HoldRules.hold(order, found).ifPresent(hold -> holds.put(order.id(), hold)));
        return holds;
    }

    private PaymentHolds.Found ask(Stream<Order> orders, Duration deadline) {
        List<UUID> ids = orders.map(it -> it.id().value()).toList();
        if (ids.isEmpty()) {
            return new PaymentHolds.Found(List.of(), List.of());
        }
        try {
            return requests.ask(HOLDS, new PaymentHolds(ids), deadline).join();
        } catch (CompletionException e) {
            throw new UnavailableException(
                    "payment-service did not reply, so refunds and disputes cannot be checked",
                    Duration.ofSeconds(2),
                    e.getCause());
        }
    }
}
