package dev.warren.orders.placing;

import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.events.UserId;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.customers.DeliveryAddresses;
import dev.warren.orders.placing.OrderRequest.Item;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import dev.warren.orders.storage.Orders;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a repeated request from another one under the same idempotency key, whatever has happened since to the price
 * list, the address or the user. Each method may block. Thread-safe.
 */
@Singleton
final class RepeatedOrder {

    private final Orders orders;
    private final DeliveryAddresses addresses;

    RepeatedOrder(Orders orders, DeliveryAddresses addresses) {
        this.orders = orders;
        this.addresses = addresses;
    }

    Optional<Order> find(UserId user, String key) {
        try {
            return orders.placedUnder(user, key);
        } catch (SQLException e) {
            throw new UnavailableException("the orders cannot be read", Duration.ofSeconds(2), e);
        }
    }

    /** @throws ProblemException 422 if the purchase that has the key is not the one that the request describes */
    void requireSame(OrderRequest request, Purchase earlier) {
        if (!describes(request, earlier) || !isSameAddress(request.deliveryAddress(), earlier)) {
            throw IdempotencyKeys.reused(Objects.requireNonNull(earlier.idempotencyKey()), "order " + earlier.id());
        }
    }

    /** Compares everything but the address. A price or rate that the request omits is that of the earlier line. */
    static boolean describes(OrderRequest request, Purchase earlier) {
        List<OrderLine> lines = earlier.lines();
        if (request.items().size() > lines.size()) {
            return false;
        }
        List<Item> items = IntStream.range(0, request.items().size())
                .mapToObj(i -> request.items()
                        .get(i)
                        .completed(lines.get(i).unitPrice(), lines.get(i).taxRate(), null))
                .toList();
        Purchase repeated;
        try {
            repeated = request.toPurchase(earlier.id(), earlier.idempotencyKey(), items);
        } catch (ProblemException invalid) {
            // The first request was valid, so this is another one.
            return false;
        }
        return comparable(repeated.lines()).equals(comparable(lines))
                && repeated.method().equals(earlier.method())
                && repeated.placed().deliveryCountry().equals(earlier.placed().deliveryCountry())
                && Objects.equals(repeated.reference(), earlier.reference())
                && Objects.equals(repeated.locale(), earlier.locale());
    }

    /** Names come from the price list, and an order of an earlier release has the same value for no rate and zero. */
    private static List<OrderLine> comparable(List<OrderLine> lines) {
        return lines.stream()
                .map(it -> new OrderLine(
                        it.kind(),
                        it.sku(),
                        null,
                        it.quantity(),
                        it.unitPrice(),
                        it.discount(),
                        Objects.requireNonNullElse(it.taxRate(), ExactRate.ZERO).normalized(),
                        it.covers()))
                .toList();
    }

    /** Compares with the order's first address, not a corrected one. An erased address matches any. */
    private boolean isSameAddress(@Nullable AddressRequest requested, Purchase earlier) {
        UUID id = earlier.addressId();
        if (requested == null || id == null) {
            return requested == null && id == null;
        }
        return addresses
                .find(earlier.userId(), id)
                .map(requested.toAddress()::equals)
                .orElse(true);
    }
}
