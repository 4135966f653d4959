package dev.warren.events;

import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The request to approve an order before it is paid, and the answers of the approvers. They do not extend
 * {@link Event}, because applications switch over that sealed type. An approver declares its own records.
 *
 * <p>A cancellation has the AMQP headers {@link #FULFILLED_HEADER} and {@link #REFUSAL_CODE_HEADER}, which a handler
 * reads with {@code MessageMetadata.headers()}. The live feed omits them, and a fixture stores them as the attributes
 * {@code orderfulfilled} and {@code orderrefusalcode}. If the cancellation has {@code units}, those count instead of
 * the first header.
 *
 * @since 0.1.0
 */
public interface ApprovalEvent {

    String REQUESTED = "order.approval-requested.v1";
    String GRANTED = "order-approval.granted.v1";
    String REFUSED = "order-approval.refused.v1";

    /** The regular expression for the name of an approver, and for a refusal code. */
    String NAME = "[a-z][a-z0-9-]{0,39}";

    /** The regular expression for the reference of an order. */
    String REFERENCE = "[ -~]{1,64}";

    /** The refusal code of an order that was not approved in time. No approver may use it. */
    String TIMEOUT = "timeout";

    /** The header of a cancellation that has the refusal code, if an approver or the deadline caused it. */
    String REFUSAL_CODE_HEADER = "order-refusal-code";

    /**
     * The header of a cancellation that says whether the order had been fulfilled or had a shipment, as {@code true} or
     * {@code false}.
     */
    String FULFILLED_HEADER = "order-fulfilled";

    OrderId orderId();

    /**
     * An order waits for its approvers.
     *
     * @param items the goods, without shipping, fees and added tax
     * @param total the sum of the items, which may be zero
     * @param reference the text that the customer sent with the order, or null
     * @param orderTotal what the customer pays, if the order has shipping, a fee or added tax; otherwise null
     */
    record ApprovalRequested(
            OrderId orderId,
            UserId userId,
            List<OrderItem> items,
            Money total,
            String deliveryCountry,
            @Nullable String reference,
            @Nullable Money orderTotal)
            implements ApprovalEvent {

        public ApprovalRequested {
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Money sum = OrderItem.total(items);
            items = List.copyOf(items);
            Checks.notNegative("total", total);
            Checks.sumOfItems(total, sum);
            Checks.country("deliveryCountry", deliveryCountry);
            Checks.reference(reference);
            if (orderTotal != null) {
                Checks.notNegative("orderTotal", orderTotal);
                Checks.sameCurrency("orderTotal", orderTotal, total);
            }
        }

        public ApprovalRequested(
                OrderId orderId,
                UserId userId,
                List<OrderItem> items,
                Money total,
                String deliveryCountry,
                @Nullable String reference) {
            this(orderId, userId, items, total, deliveryCountry, reference, null);
        }
    }

    /** @param approver the name of the service that approves the order */
    record ApprovalGranted(OrderId orderId, String approver) implements ApprovalEvent {

        public ApprovalGranted {
            Checks.present("orderId", orderId);
            Checks.identifier("approver", approver);
        }
    }

    /**
     * An approver refuses an order.
     *
     * @param code the reason, such as {@code out-of-stock}; the customer can read it
     * @param sku the article that caused the refusal, or null
     */
    record ApprovalRefused(
            OrderId orderId,
            String approver,
            String code,
            @Nullable String sku) implements ApprovalEvent {

        public ApprovalRefused {
            Checks.present("orderId", orderId);
            Checks.identifier("approver", approver);
            Checks.identifier("code", code);
            if (code.equals(TIMEOUT)) {
                throw new InvalidFieldException(
                        "code", "must not be \"timeout\", which is reserved for the deadline; choose another code");
            }
            Checks.optionalText("sku", sku, 64);
        }

        public ApprovalRefused(OrderId orderId, String approver, String code) {
            this(orderId, approver, code, null);
        }
    }
}
