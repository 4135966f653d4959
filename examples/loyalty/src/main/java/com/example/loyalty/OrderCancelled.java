package com.example.loyalty;

import dev.warren.Event;
import java.util.UUID;

/** An order loses its points whatever the reason is, so this record omits that field. */
@Event("order.cancelled.v1")
public record OrderCancelled(UUID orderId, UUID userId) {}
