package com.example.stock;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.Event;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ApprovalRefused(UUID orderId, String approver, String code, @Nullable String sku) {}

    /** Where all units of an order are. Only an order with a shipment or a return has them in its events. */
    record Units(int revision, List<ArticleUnits> articles) {}

    /**
     * @param open the units that are still to be shipped
     * @param removed the units that were shipped or cancelled, and not restocked
     */
    record ArticleUnits(String sku, int open, int removed) {}

    sealed interface UnitsChanged {

        UUID orderId();

        Units units();
    }

    @Event("order.shipped.v1")
    record OrderShipped(UUID orderId, Units units) implements UnitsChanged {}

    @Event("order.items-returned.v1")
    record ItemsReturned(UUID orderId, Units units) implements UnitsChanged {}

    @Event("order.fulfilled.v1")
    record OrderFulfilled(UUID orderId, @Nullable Units units) {}

    sealed interface Cancellation {

        UUID orderId();

        /** True for the reasons BY_STAFF, APPROVAL_REFUSED and APPROVAL_TIMEOUT. */
        boolean byStaff();

        default @Nullable Units units() {
            return null;
        }
    }

    @Event("order.cancelled.v1")
    record OrderCancelled(UUID orderId, boolean byStaff, @Nullable Units units) implements Cancellation {}

    /** The shop publishes OrderCancelled for a free order too, but its journal and this queue can still hold this type. */
    @Event("order.free-cancelled.v1")
    record FreeOrderCancelled(UUID orderId, boolean byStaff) implements Cancellation {}

    /** An earlier version of this service published it for an order that was cancelled before its fulfillment. */
    @Event("stock.not-shipped.v1")
    record NotShipped(UUID orderId) {}
}
