package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.system.check.Ledger;
import java.util.List;

/** A payment provider in a simulated world. */
interface Acquirer {
    PaymentProvider client();

    /** What a user pays the next order with. */
    String method(UserId user);

    /** Whether something of it is still to happen. */
    boolean isLate();

    /** Lets some of that happen. */
    void catchUp();

    /** Adds what the provider, or the staff who work with it, may do next. */
    default void offer(Shop world, Services services, List<Runnable> steps) {}

    /** Whether {@link #offer} will add nothing more. */
    default boolean isDone() {
        return true;
    }

    /** Whether the order has ever had a refund or a dispute, other than through its cancellation. */
    default boolean hasReturns(OrderId order) {
        return false;
    }

    List<Ledger.Entry> ledger();
}
