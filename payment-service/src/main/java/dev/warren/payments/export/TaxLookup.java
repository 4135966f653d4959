package dev.warren.payments.export;

import static java.util.stream.Collectors.toMap;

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
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks order-service for the tax of orders. It is created at startup, because requests fail until their reply queue is
 * open. Thread-safe.
 */
@Context
final class TaxLookup {

    private static final Logger log = LoggerFactory.getLogger(TaxLookup.class);

    private static final Request<OrderTaxes, OrderTaxes.Found> TAXES = EventContract.request(Catalogue.ORDER_TAXES);
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private final Requests requests;

    TaxLookup(Saga<PaymentInput, Payment> saga) {
        this.requests = saga.warren().requests();
    }

    /**
     * Returns the orders that order-service knows, by their ids. Blocks for at most five seconds.
     *
     * @return empty if the reply for these orders would be too large
     * @throws UnavailableException if the request fails for any other reason
     */
    Optional<Map<UUID, OfOrder>> of(List<UUID> orderIds) {
        try {
            return Optional.of(requests.ask(TAXES, new OrderTaxes(orderIds), DEADLINE).join().orders().stream()
                    .collect(toMap(OfOrder::orderId, it -> it)));
        } catch (CompletionException failure) {
            if (orderIds.size() > 1
                    && failure.getCause() instanceof RequestException it
                    && it.reason() == Reason.BAD_REQUEST) {
                return Optional.empty();
            }
            log.warn("An export failed, because order-service did not return the tax: {}", failure.getMessage());
            throw new UnavailableException("order-service did not reply", Duration.ofSeconds(2), failure.getCause());
        }
    }
}
