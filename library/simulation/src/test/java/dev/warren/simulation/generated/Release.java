package dev.warren.simulation.generated;

import dev.warren.saga.SagaDefinition;
import java.util.function.Function;

/**
 * A release of the service that runs the sagas.
 *
 * @param order creates the data for a key
 * @param bid the name of the class for that event
 */
record Release<T extends Order>(
        Class<T> data, Function<String, T> order, boolean addsStep, boolean makesChanges, String bid) {

    static final String VOUCHER = "WINTER";
    static final Release<Order.Old> FIRST =
            new Release<>(Order.Old.class, key -> new Order.Old(key, Basket.EMPTY), false, false, "Bid");
    static final Release<Order.New> SECOND =
            new Release<>(Order.New.class, key -> new Order.New(key, Basket.EMPTY, VOUCHER), true, false, "Bid");
    static final Release<Order.New> THIRD = new Release<>(Order.New.class, SECOND.order, true, true, "RenamedBid");

    /** The classes stay, because all sagas of a service share them. */
    Release<T> withoutChanges() {
        return new Release<>(data, order, addsStep, false, bid);
    }

    SagaDefinition<T> define(Plan plan, Family family) {
        return new Definition<>(plan, family, this).build();
    }
}
