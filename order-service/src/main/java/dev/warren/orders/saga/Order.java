package dev.warren.orders.saga;

import dev.warren.edge.support.StateWithHeaders;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of an order. Immutable. */
public sealed interface Order {

    Purchase purchase();

    Progress progress();

    default OrderId id() {
        return purchase().id();
    }

    default History history() {
        return progress().history();
    }

    /** Returns the ID of the current delivery address, or null if the order has none. */
    default @Nullable UUID addressId() {
        UUID changed = history().addressId();
        return changed == null ? purchase().addressId() : changed;
    }

    /** Returns when the order was confirmed, also if it was cancelled later; null if it was not, or that is unknown. */
    default @Nullable Instant confirmedAt() {
        return null;
    }

    /** Returns when the shop marked the order as fulfilled, also if it was cancelled later; otherwise null. */
    default @Nullable Instant fulfilledAt() {
        return null;
    }

    /** Returns whether any goods have left: the order has a shipment, or is fulfilled. */
    default boolean hasShipped() {
        return fulfilledAt() != null || !history().shipments().isEmpty();
    }

    /** Returns null unless an approver or the approval deadline cancelled the order. */
    default @Nullable Refusal refusal() {
        return null;
    }

    /** An order that waits for a reply, and is cancelled when its deadline passes. */
    sealed interface Open extends Order {

        /** Returns the plain state that has this status, without approvers or a delay. */
        static Open of(OrderStatus status, Purchase purchase, Progress progress, Instant deadline) {
            return switch (status) {
                case PLACED -> new AwaitingCredit(purchase, progress, deadline);
                case CREDIT_RESERVED -> new AwaitingPayment(purchase, progress, deadline);
                case CONFIRMED, CANCELLED ->
                    throw new IllegalArgumentException(
                            "Internal error: expected an open order but its status was " + status);
            };
        }

        Instant deadline();

        /** Returns the same state with another progress and deadline. */
        Open with(Progress next, Instant until);

        /** False too for a deadline that was moved, or belonged to the state before. */
        default boolean isOverdue(Instant now) {
            return !now.isBefore(deadline());
        }

        /** Returns this state after its request was published again. */
        default Open again(Instant now) {
            return with(progress().next(now), deadline());
        }

        default Open postponed(Duration by) {
            return with(progress(), deadline().plus(by));
        }
    }

    record AwaitingCredit(Purchase purchase, Progress progress, Instant deadline) implements Open {

        @Override
        public Open with(Progress next, Instant until) {
            return new AwaitingCredit(purchase, next, until);
        }
    }

    /**
     * The order holds its credit, or is free, and waits for its approvers.
     *
     * @param pending the sorted names of the approvers that have not answered
     */
    record AwaitingApproval(Purchase purchase, Progress progress, Instant deadline, List<String> pending)
            implements Open {

        public AwaitingApproval {
            pending = List.copyOf(pending);
        }

        @Override
        public Open with(Progress next, Instant until) {
            return new AwaitingApproval(purchase, next, until, pending);
        }
    }

    /** @param delay null unless the payment has reported that it takes longer */
    record AwaitingPayment(
            Purchase purchase,
            Progress progress,
            Instant deadline,
            @Nullable Delay delay) implements Open {

        public AwaitingPayment(Purchase purchase, Progress progress, Instant deadline) {
            this(purchase, progress, deadline, null);
        }

        @Override
        public Open with(Progress next, Instant until) {
            return new AwaitingPayment(purchase, next, until, delay);
        }
    }

    /**
     * Whom a payment waits for.
     *
     * @param party {@code customer} or {@code bank}
     * @param sequence of the payment's event that reported the delay
     */
    record Delay(String party, long sequence) {}

    /**
     * @param confirmedAt null only for a fulfilled order whose confirmation was not recorded
     * @param fulfilledAt null until the shop marks the order as fulfilled
     */
    record Confirmed(
            Purchase purchase,
            Progress progress,
            @Nullable Instant confirmedAt,
            @Nullable Instant fulfilledAt) implements Order {
        /** Creates an order whose last change is its confirmation. */
        public Confirmed(Purchase purchase, Progress progress) {
            this(purchase, progress, progress.updatedAt(), null);
        }

        /** Returns the end of the customer's right to cancel, or null if the customer has no such right. */
        public @Nullable Instant cancellableUntil(Duration window) {
            return confirmedAt == null
                            || window.isZero()
                            || hasShipped()
                            || Returns.withheld(this).isPositive()
                    ? null
                    : confirmedAt.plus(window);
        }

        Confirmed fulfilled(Instant now) {
            return new Confirmed(purchase, progress.next(now), confirmedAt, now);
        }
    }

    /**
     * Why an order was not approved.
     *
     * @param approvers the one that refused, or all that had not answered at the deadline
     */
    record Refusal(List<String> approvers, String code) {

        public boolean isTimeout() {
            return code.equals(ApprovalEvent.TIMEOUT);
        }

        public CancellationReason reason() {
            return isTimeout() ? CancellationReason.APPROVAL_TIMEOUT : CancellationReason.APPROVAL_REFUSED;
        }
    }

    /**
     * A cancelled order.
     *
     * @param cancelledBy the member of staff who cancelled it; null for any other reason, or if the name is unknown
     */
    record Cancelled(
            Purchase purchase,
            Progress progress,
            CancellationReason reason,
            Outstanding outstanding,
            @Nullable Instant confirmedAt,
            @Nullable Instant fulfilledAt,
            @Nullable Refusal refusal,
            @Nullable String cancelledBy)
            implements Order, StateWithHeaders {
        public Cancelled(Purchase purchase, Progress progress, CancellationReason reason, Outstanding outstanding) {
            this(purchase, progress, reason, outstanding, null, null, null, null);
        }

        /** Returns whether the shop cancelled the order: support, an operator, an approver or the approval deadline. */
        public boolean byStaff() {
            return reason == CancellationReason.BY_STAFF || refusal != null;
        }

        @Override
        public Map<String, String> headers(String eventType) {
            // A resend also repeats the payment request.
            if (!eventType.contains("cancelled")) {
                return Map.of();
            }
            String fulfilled = String.valueOf(hasShipped());
            return refusal == null
                    ? Map.of(ApprovalEvent.FULFILLED_HEADER, fulfilled)
                    : Map.of(
                            ApprovalEvent.FULFILLED_HEADER,
                            fulfilled,
                            ApprovalEvent.REFUSAL_CODE_HEADER,
                            refusal.code());
        }

        Cancelled again(Instant now) {
            return new Cancelled(
                    purchase, progress.next(now), reason, outstanding, confirmedAt, fulfilledAt, refusal, cancelledBy);
        }

        Cancelled noted(Outstanding left, Instant now) {
            return new Cancelled(
                    purchase, progress.noted(now), reason, left, confirmedAt, fulfilledAt, refusal, cancelledBy);
        }
    }

    /** Returns the same state with another progress. Its deadline and the time of its confirmation stay as they are. */
    default Order with(Progress next) {
        return switch (this) {
            case Open it -> it.with(next, it.deadline());
            case Confirmed it -> new Confirmed(purchase(), next, confirmedAt(), fulfilledAt());
            case Cancelled it ->
                new Cancelled(
                        purchase(),
                        next,
                        it.reason(),
                        it.outstanding(),
                        confirmedAt(),
                        fulfilledAt(),
                        refusal(),
                        it.cancelledBy());
        };
    }

    default OrderStatus status() {
        return switch (this) {
            case AwaitingCredit it -> OrderStatus.PLACED;
            case AwaitingApproval it -> OrderStatus.PLACED;
            case AwaitingPayment it -> OrderStatus.CREDIT_RESERVED;
            case Confirmed it -> OrderStatus.CONFIRMED;
            case Cancelled it -> OrderStatus.CANCELLED;
        };
    }

    /** Returns the replies that the order waits for if it is cancelled in this state. */
    default Outstanding outstandingIfCancelled() {
        if (purchase().isFree()) {
            return Outstanding.NOTHING;
        }
        return switch (this) {
            case AwaitingCredit _, AwaitingApproval _ -> Outstanding.RELEASE;
            case AwaitingPayment _, Confirmed _ -> Outstanding.RELEASE_AND_REFUND;
            case Cancelled it -> it.outstanding();
        };
    }

    /** Returns the ETag. The sequence is not enough, because a deadline or a reply can change without an event. */
    default String version() {
        return progress().sequence()
                + switch (this) {
                    case Open it -> "-" + it.deadline().toEpochMilli();
                    case Confirmed it -> "";
                    case Cancelled it ->
                        "-" + it.outstanding() + "-" + progress().updatedAt().toEpochMilli();
                };
    }

    /** Returns whether the order is confirmed or cancelled, and waits for no reply. */
    default boolean isSettled() {
        return switch (this) {
            case Open it -> false;
            case Confirmed it -> true;
            case Cancelled it -> it.outstanding() == Outstanding.NOTHING;
        };
    }
}
