package com.example.stock;

import dev.warren.Event;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;

/** The fields that this service needs. GET /schemas/TYPE on the shop lists all of them. */
public interface Events {

    @Event("order.approval-requested.v1")
    record ApprovalRequested(UUID orderId, List<Item> items, Money total) {}

    record Item(String sku, int quantity) {}

    record Money(BigDecimal amount) {}

    @Event("order-approval.granted.v1")
    record ApprovalGranted(UUID orderId, String approver) {}

    @Event("order-approval.refused.v1")
    record ApprovalRefused(UUID orderId, String approver, String code) {}

    @Event("order.fulfilled.v1")
    record OrderFulfilled(UUID orderId) {}

    sealed interface Cancellation {

        UUID orderId();

        /** Also true for an approver's refusal, and for the approval deadline. */
        boolean byStaff();
    }

    @Event("order.cancelled.v1")
    record OrderCancelled(UUID orderId, boolean byStaff) implements Cancellation {}

    @Event("order.free-cancelled.v1")
    record FreeOrderCancelled(UUID orderId, boolean byStaff) implements Cancellation {}

    /** The result of {@link ShippingCheck}: the order was cancelled before it could be fulfilled. */
    @Event("stock.not-shipped.v1")
    record NotShipped(UUID orderId) {}
}
