package dev.warren.orders.metrics;

import dev.warren.events.CancellationReason;
import dev.warren.messaging.States.Change;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.OrderStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * Counts and times what this instance has decided since its start: {@code warren.orders}, {@code warren.orders.cancelled},
 * {@code warren.orders.refused}, {@code warren.saga.step}, {@code warren.order.duration}. Thread-safe.
 */
@Singleton
public final class OrderMeters {

    private static final Duration[] TIMES = {
        Duration.ofMillis(10),
        Duration.ofMillis(50),
        Duration.ofMillis(250),
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofSeconds(30),
        Duration.ofMinutes(5),
        Duration.ofMinutes(15)
    };

    private final MeterRegistry meters;

    /** Shows from the start what there is to count, at zero. */
    public OrderMeters(MeterRegistry meters) {
        this.meters = meters;
        OrderStatus before = null;
        for (OrderStatus status : OrderStatus.values()) {
            entered(status);
            if (!status.isOpen()) {
                duration(status);
            }
            if (before != null && before.isOpen()) {
                step(before, status);
            }
            before = status;
        }
        for (CancellationReason reason : EnumSet.complementOf(EnumSet.of(CancellationReason.UNRECOGNIZED))) {
            cancelled(reason);
        }
        refused("approver");
        refused("timeout");
    }

    /** Takes what was committed. */
    public void count(Collection<Change<Order>> changes) {
        for (Change<Order> change : changes) {
            var steps = Step.of(change);
            steps.forEach(this::count);
            if (!steps.isEmpty() && change.after() instanceof Cancelled cancelled) {
                cancelled(cancelled.reason()).increment();
                if (cancelled.refusal() instanceof Order.Refusal refusal) {
                    refused(refusal.isTimeout() ? "timeout" : "approver").increment();
                }
            }
        }
    }

    private void count(Step step) {
        entered(step.to()).increment();
        step.from().ifPresent(from -> step(from, step.to()).record(step.since()));
        if (!step.to().isOpen()) {
            duration(step.to()).record(step.age());
        }
    }

    private Counter entered(OrderStatus status) {
        return Counter.builder("warren.orders")
                .description("Number of orders that entered each status")
                .tag("status", status.name())
                .register(meters);
    }

    private Counter cancelled(CancellationReason reason) {
        return Counter.builder("warren.orders.cancelled")
                .description("Number of cancelled orders, by reason")
                .tag("reason", reason.name())
                .register(meters);
    }

    /** The code is not a tag, because approvers can send any number of codes. */
    private Counter refused(String cause) {
        return Counter.builder("warren.orders.refused")
                .description("Number of orders that an approver refused or whose approval timed out")
                .tag("cause", cause)
                .register(meters);
    }

    private Timer step(OrderStatus from, OrderStatus to) {
        return Timer.builder("warren.saga.step")
                .description("Time that orders spent in one status before entering the next")
                .tags("from", from.name(), "to", to.name())
                .serviceLevelObjectives(TIMES)
                .register(meters);
    }

    private Timer duration(OrderStatus status) {
        return Timer.builder("warren.order.duration")
                .description("Time from placing an order until it is confirmed or cancelled")
                .tag("status", status.name())
                .serviceLevelObjectives(TIMES)
                .register(meters);
    }

    /**
     * An order has entered a status.
     *
     * @param from the status before, empty for one that was placed
     * @param since how long it was in that status, as far as it is known: an answer that is said again begins it anew
     * @param age since it was placed
     */
    private record Step(Optional<OrderStatus> from, OrderStatus to, Duration since, Duration age) {

        /** None if the status is as it was; two for an order that was placed and left that status in one batch. */
        static List<Step> of(Change<Order> change) {
            Order after = change.after();
            if (change.before() == null) {
                var placed = new Step(Optional.empty(), OrderStatus.PLACED, Duration.ZERO, Duration.ZERO);
                return after.status() == OrderStatus.PLACED
                        ? List.of(placed)
                        : List.of(
                                placed,
                                new Step(Optional.of(OrderStatus.PLACED), after.status(), age(after), age(after)));
            }
            Order before = change.before();
            if (before.status() == after.status()) {
                return List.of();
            }
            // The status PLACED covers both the credit check and the approval.
            var since = before instanceof Order.AwaitingApproval
                    ? age(after)
                    : Duration.between(
                            before.progress().updatedAt(), after.progress().updatedAt());
            return List.of(new Step(Optional.of(before.status()), after.status(), since, age(after)));
        }

        private static Duration age(Order order) {
            return Duration.between(
                    order.progress().placedAt(), order.progress().updatedAt());
        }
    }
}
