package dev.warren.payments.ledger;

import dev.warren.Saga;
import dev.warren.events.Catalogue;
import dev.warren.events.EventContract;
import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.requests.Request;
import dev.warren.messaging.requests.RequestException;
import dev.warren.messaging.requests.RequestException.Reason;
import dev.warren.messaging.requests.Requests;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import io.micronaut.context.annotation.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;

/**
 * Asks order-service for the tax of orders. It is created at startup, because requests fail until their reply queue is
 * open. Thread-safe.
 */
@Context
final class TaxLookup implements Taxes {

    private static final Request<OrderTaxes, OrderTaxes.Found> TAXES = EventContract.request(Catalogue.ORDER_TAXES);
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final Requests requests;

    TaxLookup(Saga<PaymentInput, Payment> saga) {
        this.requests = saga.warren().requests();
    }

    @Override
    public Optional<List<OfOrder>> of(List<UUID> orderIds) {
        try {
            return Optional.of(requests.ask(TAXES, new OrderTaxes(orderIds), DEADLINE)
                    .join()
                    .orders());
        } catch (CompletionException failure) {
            if (orderIds.size() > 1
                    && failure.getCause() instanceof RequestException it
                    && it.reason() == Reason.BAD_REQUEST) {
                return Optional.empty();
            }
            throw new UnavailableException(
                    "order-service did not return the tax: " + failure.getMessage(),
                    Duration.ofSeconds(2),
                    failure.getCause());
        }
    }
}
