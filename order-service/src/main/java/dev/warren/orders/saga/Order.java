package dev.warren.orders.saga;

import dev.warren.events.CancellationReason;
import dev.warren.events.OrderId;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An order on its way. Immutable. */
public sealed interface Order {

    Purchase purchase();

    Progress progress();

    default OrderId id() {
        return purchase().id();
    }

    /** Returns when the shop marked the order as fulfilled, also if it was cancelled later; otherwise null. */
    default @Nullable Instant fulfilledAt() {
        return null;
    }

    /** Not at its end yet: given up when its deadline passes. */
    sealed interface Open extends Order {
        Instant deadline();

        /** False too for a deadline that was moved, or belonged to the state before. */
        default boolean isOverdue(Instant now) {
            return !now.isBefore(deadline());
        }

        default Open again(Instant now) {
            return status().open(purchase(), progress().next(now), deadline());
        }

        default Open postponed(Duration by) {
            return status().open(purchase(), progress(), deadline().plus(by));
        }
    }

    record AwaitingCredit(Purchase purchase, Progress progress, Instant deadline) implements Open {}

    /** @param delay null unless the payment has said that it takes longer */
    record AwaitingPayment(
            Purchase purchase,
            Progress progress,
            Instant deadline,
            @Nullable Delay delay) implements Open {

        public AwaitingPayment(Purchase purchase, Progress progress, Instant deadline) {
            this(purchase, progress, deadline, null);
        }

        @Override
        public Open again(Instant now) {
            return new AwaitingPayment(purchase, progress.next(now), deadline, delay);
        }

        @Override
        public Open postponed(Duration by) {
            return new AwaitingPayment(purchase, progress, deadline.plus(by), delay);
        }
    }

    /**
     * Whom a payment waits for.
     *
     * @param party {@code customer} or {@code bank}
     * @param sequence of the payment's event that said so
     */
    record Delay(String party, long sequence) {}

    /** @param fulfilledAt null until the shop marks the order as fulfilled */
    record Confirmed(
            Purchase purchase, Progress progress, @Nullable Instant fulfilledAt) implements Order {

        public Confirmed(Purchase purchase, Progress progress) {
            this(purchase, progress, null);
        }
    }

    /** @param byStaff whether support or an operator made the request that {@code BY_CUSTOMER} stands for */
    record Cancelled(
            Purchase purchase,
            Progress progress,
            CancellationReason reason,
            Outstanding outstanding,
            boolean byStaff,
            @Nullable Instant fulfilledAt)
            implements Order {

        public Cancelled(Purchase purchase, Progress progress, CancellationReason reason, Outstanding outstanding) {
            this(purchase, progress, reason, outstanding, false, null);
        }

        Cancelled again(Instant now) {
            return new Cancelled(purchase, progress.next(now), reason, outstanding, byStaff, fulfilledAt);
        }

        Cancelled noted(Outstanding left, Instant now) {
            return new Cancelled(purchase, progress.noted(now), reason, left, byStaff, fulfilledAt);
        }
    }

    default OrderStatus status() {
        return switch (this) {
            case AwaitingCredit it -> OrderStatus.PLACED;
            case AwaitingPayment it -> OrderStatus.CREDIT_RESERVED;
            case Confirmed it -> OrderStatus.CONFIRMED;
            case Cancelled it -> OrderStatus.CANCELLED;
        };
    }

    /** Two orders of the same version are the same to whoever reads them: a deadline may move, and an answer be noted, without an event. */
    default String version() {
        return progress().sequence()
                + switch (this) {
                    case Open it -> "-" + it.deadline().toEpochMilli();
                    case Confirmed it -> "";
                    case Cancelled it ->
                        "-" + it.outstanding() + "-" + progress().updatedAt().toEpochMilli();
                };
    }

    /** Whether it is at its end and nobody owes it an answer. */
    default boolean isSettled() {
        return switch (this) {
            case Open it -> false;
            case Confirmed it -> true;
            case Cancelled it -> it.outstanding() == Outstanding.NOTHING;
        };
    }
}
