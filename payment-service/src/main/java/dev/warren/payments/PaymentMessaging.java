package dev.warren.payments;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Warren;
import dev.warren.edge.problem.Ids;
import dev.warren.events.Catalogue;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.Search;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.storage.PaymentStates;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Puts the service on the runtime. */
@Factory
final class PaymentMessaging {

    @Context
    Commands<PaymentInput, Payment> commands(
            Messaging messaging,
            PaymentStates states,
            PaymentProvider provider,
            ProviderTerms terms,
            Payments payments,
            Clock clock) {
        return Warren.service(PaymentService.PARTICIPANT, EventContract.IMPERSONAL, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .answers(List.of(new Answer<>(
                        EventContract.request(Catalogue.PAYMENT_SEARCH), search -> orders(payments, search.text()))))
                .start(new PaymentDecider(terms), states, new ProviderCalls(provider, clock))
                .commands();
    }

    private static Search.Hits orders(Payments payments, String text) throws SQLException {
        var found =
                Ids.isId(text) ? payments.find(UUID.fromString(text), Optional.empty()) : payments.withReference(text);
        return new Search.Hits(found.map(PaymentSummary::orderId).stream().toList());
    }

    /** Bodies over HTTP speak of money as events do. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
