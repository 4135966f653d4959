package com.example.loyalty;

import dev.warren.Event;
import java.math.BigDecimal;
import java.util.UUID;

/** The fields that this service needs. GET /schemas/order.confirmed.v1 on the shop lists all of them. */
@Event("order.confirmed.v1")
public record OrderConfirmed(UUID orderId, UUID userId, Money total) {

    public record Money(BigDecimal amount, String currency) {}
}
