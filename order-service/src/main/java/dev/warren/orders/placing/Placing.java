package dev.warren.orders.placing;

import com.fasterxml.uuid.NoArgGenerator;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.messaging.UnavailableException;
import dev.warren.orders.customers.Customers;
import dev.warren.orders.customers.DeliveryAddresses;
import dev.warren.orders.placing.IdempotentOrders.Placed;
import dev.warren.orders.placing.OrderRequest.Item;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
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
    private final LargeOrders largeOrders = new LargeOrders();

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
        String author = request.items().stream().anyMatch(Item::overridesList) ? operator : null;
        Placed placed = largeOrders.place(request.items().size(), () -> placeOnce(request, key, isCustomer, author));
        PriceOverrides.logAuthor(request, operator, placed.order().id());
        return placed;
    }

    private Placed placeOnce(OrderRequest request, @Nullable String key, boolean isCustomer, @Nullable String author) {
        // The submission finds a used key without a query of its own, but only after an address has been stored.
        Optional<Placed> earlier = request.deliveryAddress() == null ? Optional.empty() : replay(request, key);
        Placed placed = earlier.orElseGet(() -> submit(request, key, isCustomer, author));
        if (placed.isReplay()) {
            repeated.requireSame(request, placed.order().purchase());
        }
        return placed;
    }

    private Placed submit(OrderRequest request, @Nullable String key, boolean isCustomer, @Nullable String author) {
        Purchase purchase;
        try {
            purchase = purchase(request, key, isCustomer);
        } catch (UnavailableException databaseOutage) {
            throw databaseOutage;
        } catch (RuntimeException refused) {
            // A repeated request returns its first result, even if today's prices or rules would refuse it.
            return replay(request, key).orElseThrow(() -> refused);
        }
        return orders.place(new PlaceOrder(purchase, author)).join();
    }

    private Optional<Placed> replay(OrderRequest request, @Nullable String key) {
        return key == null
                ? Optional.empty()
                : repeated.find(request.userId(), key).map(it -> new Placed(it, true));
    }

    private Purchase purchase(OrderRequest request, @Nullable String key, boolean isCustomer) {
        if (isCustomer) {
            rules.requireAllowedForCustomer(request);
        }
        List<Item> items = pricing.usesList(isCustomer) ? pricing.listed(request.items()) : request.items();
        Purchase purchase = request.toPurchase(new OrderId(ids.generate()), key, items);
        LineBuilder.requireRatesOfCharges(purchase.lines());
        pricing.requirePayable(purchase.total());
        UUID address = null;
        if (request.deliveryAddress() != null) {
            // This comes after all other checks, so that a refused order leaves no personal data.
            address = store(purchase, request.deliveryAddress());
        } else if (purchase.total().isZero()) {
            // The credit step rejects unknown users, but a free order skips it.
            customers.requireKnown(request.userId()).join();
        }
        return purchase.completed(address, isCustomer);
    }

    private UUID store(Purchase it, AddressRequest address) {
        return addresses
                .store(it.userId(), address.toAddress())
                .orElseThrow(() -> ProblemException.invalid(
                        "userId", it.userId().value(), "must be a registered user but was " + it.userId()));
    }
}
