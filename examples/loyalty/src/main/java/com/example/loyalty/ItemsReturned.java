package com.example.loyalty;

import com.example.loyalty.OrderConfirmed.Money;
import dev.warren.Event;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

/** Units were returned, or cancelled before they were shipped. The number identifies the return within its order. */
@Event("order.items-returned.v1")
public record ItemsReturned(UUID orderId, UUID userId, Money total, int number, List<Units> items) {

    public record Units(Money amount) {}

    /** What was paid for the units. The event's refund can be less, for example if a part was refunded earlier. */
    BigDecimal worth() {
        return items.stream().map(it -> it.amount().amount()).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
