package dev.warren.orders;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.settings.LiveSettings;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent;
import dev.warren.events.Provider;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.storage.OrderStates;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Value;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.util.Set;

/**
 * Takes orders and runs the order saga. {@link OrderSaga} decides on the consumed events that are listed below, and
 * publishes the events of {@link OrderEvent}.
 */
@Factory
public final class OrderService {

    public static final Participant PARTICIPANT = new Participant(
                    "order-service",
                    "order",
                    Set.of(
                            "user.credit-reserved.v1",
                            "user.credit-refused.v1",
                            "user.credit-released.v1",
                            "payment.captured.v1",
                            "payment.declined.v1",
                            "payment.refunded.v1",
                            "payment.action-required.v1",
                            "payment.settling.v1",
                            "payment.refund-succeeded.v1",
                            "payment.refund-failed.v1",
                            "payment.refund-cancelled.v1",
                            "payment.disputed.v1",
                            "payment.dispute-closed.v1"))
            .readingJournal();

    public static void main(String[] arguments) {
        Micronaut.run(OrderService.class, arguments);
    }

    @Context
    Saga<OrderInput, Order> saga(Messaging messaging, Deadlines deadlines, OrderStates states, LiveSettings live) {
        return Warren.service(PARTICIPANT, EventContract.IMPERSONAL, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .start(new OrderSaga(live.follow(deadlines)), states);
    }

    @Context
    Commands<OrderInput, Order> commands(Saga<OrderInput, Order> saga) {
        return saga.commands();
    }

    @Context
    Requests requests(Saga<OrderInput, Order> saga) {
        return saga.warren().requests();
    }

    /** Payment-service's setting. */
    @Singleton
    Provider provider(@Value("${payments.provider:simulated}") Provider provider) {
        return provider;
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
