package dev.warren.orders;

import dev.warren.messaging.Participant;
import dev.warren.orders.saga.OrderInput;
import io.micronaut.runtime.Micronaut;

/** Takes orders and runs the order saga. */
public final class OrderService {

    public static final Participant PARTICIPANT =
            new Participant("order-service", "order", OrderInput.HEARD).readingJournal();

    private OrderService() {}

    public static void main(String[] arguments) {
        Micronaut.run(OrderService.class, arguments);
    }
}
