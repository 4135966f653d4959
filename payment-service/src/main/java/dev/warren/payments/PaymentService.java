package dev.warren.payments;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.problem.Ids;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.PaymentEvent;
import dev.warren.events.Search;
import dev.warren.messaging.Commands;
import dev.warren.payments.adoption.Adoption;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.simulated.SimulatedPayments;
import dev.warren.payments.storage.PaymentStates;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;

/** Captures and refunds money through a payment provider. {@link PaymentDecider} decides on the consumed events. */
@Factory
public final class PaymentService {

    public static final ServiceDescription DESCRIPTION = new ServiceDescription(() -> Warren.service("payment-service")
            .publishes(PaymentEvent.class)
            .consumes(PaymentRequested.class, OrderCancelled.class, ItemsReturned.class));

    public static void main(String[] arguments) {
        Micronaut.run(PaymentService.class, arguments);
    }

    @Context
    Saga<PaymentInput, Payment> saga(
            ServiceHost host,
            PaymentStates states,
            PaymentProvider provider,
            Adoption adoption,
            ProviderTerms terms,
            Payments payments,
            SimulatedPayments simulated,
            Clock clock)
            throws InterruptedException {
        simulated.checkAtStartup();
        var calls = new ProviderCalls(provider, clock, provider.isExternal() ? adoption : null);
        return host.configure(DESCRIPTION)
                .answers(EventContract.request(Catalogue.PAYMENT_SEARCH), search -> orders(payments, search.text()))
                .answers(
                        EventContract.request(Catalogue.OPEN_PAYMENTS),
                        user -> new Search.Hits(
                                payments.openOrders(user.userId().value(), Search.MOST_HITS + 1)))
                .answers(EventContract.request(Catalogue.PAYMENT_HOLDS), asked -> payments.holds(asked.orderIds()))
                .start(new PaymentDecider(terms, provider.mode()), states, calls);
    }

    @Context
    Commands<PaymentInput, Payment> commands(Saga<PaymentInput, Payment> saga) {
        return saga.commands();
    }

    private static Search.Hits orders(Payments payments, String text) throws SQLException {
        var found =
                Ids.isId(text) ? payments.find(UUID.fromString(text), Optional.empty()) : payments.withReference(text);
        return new Search.Hits(found.map(PaymentSummary::orderId).stream().toList());
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
