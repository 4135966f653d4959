package dev.warren.orders.placing;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.orders.customers.Customers;
import dev.warren.orders.customers.DeliveryAddresses;
import dev.warren.orders.placing.IdempotentOrders.Placed;
import dev.warren.orders.placing.OrderRequest.Item;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
    private final DeliveryAddresses addresses;
    private final RepeatedOrder repeated;
    private final NoArgGenerator ids;
    private final IdempotentOrders orders;

    Placing(
            CheckoutRules rules,
            OpenOrders openOrders,
            Pricing pricing,
            PriceOverrides overrides,
            Customers customers,
            DeliveryAddresses addresses,
            RepeatedOrder repeated,
            NoArgGenerator ids,
            IdempotentOrders orders) {
        this.rules = rules;
        this.openOrders = openOrders;
        this.pricing = pricing;
        this.overrides = overrides;
        this.customers = customers;
        this.addresses = addresses;
        this.repeated = repeated;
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
        request.requireWithinLimits();

        boolean usesList = pricing.usesList(isCustomer);
        Optional<Order> earlier = key == null || isSelfContained(request, usesList)
                ? Optional.empty()
                : repeated.find(request.userId(), key);
        if (isCustomer && earlier.isEmpty()) {
            rules.requireAllowedForCustomer(request);
        }
        // A repeated request is not submitted, because its prices are unchecked, and its key could expire in between.
        Placed placed = earlier.map(it -> new Placed(it, true)).orElseGet(() -> submit(request, key, usesList));
        if (placed.isReplay()) {
            repeated.requireSame(request, placed.order().purchase());
        }
        PriceOverrides.logAuthor(request, operator, placed.order().id());
        return placed;
    }

    /** Such a request depends on no list or stored address, so the submission can find its key without a query. */
    private static boolean isSelfContained(OrderRequest request, boolean usesList) {
        return !usesList
                && request.deliveryAddress() == null
                && request.items().stream().allMatch(it -> it.unitPrice() != null);
    }

    private Placed submit(OrderRequest request, @Nullable String key, boolean usesList) {
        List<Item> items = usesList ? pricing.listed(request.items()) : request.items();
        Purchase purchase = request.toPurchase(new OrderId(ids.generate()), key, items);
        pricing.requirePayable(purchase.total());
        if (request.deliveryAddress() != null) {
            // This comes after all other checks, so that a refused order leaves no personal data.
            purchase = withAddress(purchase, request.deliveryAddress());
        } else if (purchase.total().isZero()) {
            // The credit step rejects unknown users, but a free order skips it.
            customers.requireKnown(request.userId()).join();
        }
        return orders.place(purchase).join();
    }

    private Purchase withAddress(Purchase it, AddressRequest address) {
        UUID id = addresses
                .store(it.userId(), address.toAddress())
                .orElseThrow(() -> ProblemException.invalid(
                        "userId", it.userId().value(), "must be a registered user but was " + it.userId()));
        return new Purchase(it.placed(), it.idempotencyKey(), it.reference(), it.exactLines(), it.locale(), id);
    }
}
