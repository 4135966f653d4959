package com.example.stock;

import dev.warren.Event;
import java.util.List;
import java.util.UUID;

/** The fields that this service needs. GET /schemas/TYPE on the shop lists all of them. */
public interface Events {

    @Event("order.approval-requested.v1")
    record ApprovalRequested(UUID orderId, List<Item> items) {}

    /** This service's reminder to decide about a request for units that were reserved for other orders. */
    @Event("stock.recheck-due.v1")
    record RecheckDue(UUID orderId, List<Item> items) {}

    record Item(String sku, int quantity) {}

    @Event("order-approval.granted.v1")
    record ApprovalGranted(UUID orderId, String approver) {}

    @Event("order-approval.refused.v1")
    record ApprovalRefused(UUID orderId, String approver, String code) {}

    @Event("order.fulfilled.v1")
    record OrderFulfilled(UUID orderId) {}

    sealed interface Cancellation {

        UUID orderId();

        /** True for the reasons BY_STAFF, APPROVAL_REFUSED and APPROVAL_TIMEOUT. */
        boolean byStaff();
    }

    @Event("order.cancelled.v1")
    record OrderCancelled(UUID orderId, boolean byStaff) implements Cancellation {}

    /** The shop publishes OrderCancelled for a free order too, but its journal and this queue can still hold this type. */
    @Event("order.free-cancelled.v1")
    record FreeOrderCancelled(UUID orderId, boolean byStaff) implements Cancellation {}

    /** An earlier version of this service published it for an order that was cancelled before its fulfillment. */
    @Event("stock.not-shipped.v1")
    record NotShipped(UUID orderId) {}
}
