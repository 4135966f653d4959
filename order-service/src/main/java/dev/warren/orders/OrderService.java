package dev.warren.orders;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.settings.LiveSettings;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.Provider;
import dev.warren.events.Search;
import dev.warren.events.ShopEvents;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.messaging.requests.Requests;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.storage.OrderStates;
import dev.warren.orders.storage.Orders;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes orders and runs the order saga. {@link OrderSaga} decides on the consumed events that are listed below, and
 * publishes the events of {@link OrderEvent} and the request for approval.
 */
@Factory
public final class OrderService {

    private static final Logger log = LoggerFactory.getLogger(OrderService.class);

    public static final Participant PARTICIPANT = new Participant(
                    "order-service",
                    "order",
                    Set.of(
                            "user.credit-reserved.v1",
                            "user.credit-refused.v1",
                            "user.credit-released.v1",
                            ApprovalEvent.GRANTED,
                            ApprovalEvent.REFUSED,
                            "payment.captured.v1",
                            "payment.declined.v1",
                            "payment.refunded.v1",
                            "payment.charged-back.v1",
                            "payment.action-required.v1",
                            "payment.settling.v1",
                            "payment.refund-succeeded.v1",
                            "payment.refund-failed.v1",
                            "payment.refund-cancelled.v1",
                            "payment.disputed.v1",
                            "payment.dispute-closed.v1"),
                    Set.of(Catalogue.OPEN_ORDERS.name()))
            .readingJournal();

    public static final Contract<Object> CONTRACT = new Contract<>(
            ShopEvents.names(),
            event -> ShopEvents.typeOf(event).name(),
            type -> ShopEvents.find(type).orElseThrow().dataSchema(),
            ShopEvents::read,
            ShopEvents::write,
            ShopEvents::subject,
            event -> ShopEvents.order(event).map(OrderId::value),
            Privacy.NONE);

    public static void main(String[] arguments) {
        Micronaut.run(OrderService.class, arguments);
    }

    @Context
    Saga<OrderInput, Order> saga(
            Messaging messaging,
            Deadlines deadlines,
            Approvals approvals,
            OrderStates states,
            Orders orders,
            LiveSettings live) {
        List<String> approvers = approvals.approvers();
        if (approvers.isEmpty()) {
            log.info("Orders need no approval, because orders.approvals is not set");
        } else {
            log.info(
                    "Orders need the approval of {} within {}",
                    String.join(", ", approvers),
                    approvals.approvalDeadline());
        }
        return Warren.service(PARTICIPANT, CONTRACT, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .answers(List.of(new Answer<>(
                        EventContract.request(Catalogue.OPEN_ORDERS),
                        user -> new Search.Hits(orders.unsettled(user.userId(), Search.MOST_HITS + 1)))))
                .start(new OrderSaga(live.follow(deadlines), approvals), states);
    }

    @Context
    Commands<OrderInput, Order> commands(Saga<OrderInput, Order> saga) {
        return saga.commands();
    }

    @Context
    Requests requests(Saga<OrderInput, Order> saga) {
        return saga.warren().requests();
    }

    /** Payment-service's setting. An empty value counts as unset, as it does there. */
    @Singleton
    Provider provider(@Value("${payments.provider:}") String name) {
        return name.isBlank()
                ? Provider.SIMULATED
                : ConversionService.SHARED
                        .convert(name, Provider.class)
                        .orElseThrow(() -> new ConfigurationException("payments.provider must be one of %s but was %s"
                                .formatted(List.of(Provider.values()), name)));
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
