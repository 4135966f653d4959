package dev.warren.orders;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.settings.LiveSettings;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.Provider;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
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
import jakarta.inject.Singleton;

/** Puts the service on the runtime. */
@Factory
final class OrderMessaging {

    @Context
    Saga<OrderInput, Order> saga(Messaging messaging, Deadlines deadlines, OrderStates states, LiveSettings live) {
        return Warren.service(OrderService.PARTICIPANT, EventContract.IMPERSONAL, messaging)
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

    /** Bodies over HTTP speak of money as events do. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
