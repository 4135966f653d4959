package dev.warren.orders.placing;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.orders.customers.Customers;
import dev.warren.orders.placing.IdempotentOrders.Placed;
import dev.warren.orders.placing.Pricing.Priced;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Places an order: validates the request, prices its items and submits it to the saga. Thread-safe. */
@Singleton
public final class Placing {

    private final CheckoutRules rules;
    private final OpenOrders openOrders;
    private final Pricing pricing;
    private final PriceOverrides overrides;
    private final Customers customers;
    private final NoArgGenerator ids;
    private final IdempotentOrders orders;

    Placing(
            CheckoutRules rules,
            OpenOrders openOrders,
            Pricing pricing,
            PriceOverrides overrides,
            Customers customers,
            NoArgGenerator ids,
            IdempotentOrders orders) {
        this.rules = rules;
        this.openOrders = openOrders;
        this.pricing = pricing;
        this.overrides = overrides;
        this.customers = customers;
        this.ids = ids;
        this.orders = orders;
    }

    /**
     * Places the order, or returns the one that its user has placed under the same key. Blocks until the order is
     * committed. The first check that fails determines the response, so the sequence of the checks is part of the API.
     *
     * @param request a request whose fields satisfy their annotations
     * @param operator the name in the caller's token if that is an operator's, otherwise null
     * @param isCustomer whether the caller has a customer's token
     * @param idempotencyKey returns the request's key or null, and throws if the key is malformed
     * @throws ProblemException if the request is invalid
     */
    public Placed place(
            OrderRequest request,
            @Nullable String operator,
            boolean isCustomer,
            Supplier<@Nullable String> idempotencyKey) {
        overrides.requireAllowed(request, operator);
        ProblemException.requireNoCardNumber("paymentMethod", request.paymentMethod());
        rules.requireAllowed(request.returnUrl());
        openOrders.requireRoom();
        String key = idempotencyKey.get();
        request.requireSomeItems();

        Priced priced = pricing.price(request, key, isCustomer);
        Order earlier = priced.earlier();
        Placed placed = earlier == null ? submit(priced.request(), key) : replay(priced.request(), earlier);
        PriceOverrides.logAuthor(request, operator, placed.order().id());
        return placed;
    }

    private Placed submit(OrderRequest priced, @Nullable String key) {
        if (priced.isFree()) {
            // The credit step rejects unknown users, but a free order skips it.
            customers.requireKnown(priced.userId()).join();
        }
        Purchase purchase = priced.toPurchase(new OrderId(ids.generate()), key);
        pricing.requirePayable(purchase.total());
        return orders.place(purchase, id -> priced.toPurchase(id, key)).join();
    }

    /** The request is not submitted, because its prices are unchecked, and its key could expire in between. */
    private static Placed replay(OrderRequest priced, Order earlier) {
        String key = Objects.requireNonNull(earlier.purchase().idempotencyKey());
        return IdempotentOrders.replay(earlier, key, id -> priced.toPurchase(id, key));
    }
}
