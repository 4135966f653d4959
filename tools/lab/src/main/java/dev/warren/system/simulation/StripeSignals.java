package dev.warren.system.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.events.OrderId;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.simulation.internal.Process;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Tells payment-service about Stripe's refunds and disputes, as the webhook and the later sweeps of the events do. */
final class StripeSignals {

    private static final List<Duration> DELAYS = List.of(Duration.ZERO, Duration.ofSeconds(5), Duration.ofMinutes(1));

    private record Signal(OrderId order, Instant due) {}

    private final Clock clock;
    private final Map<String, OrderId> ordersByIntent = new HashMap<>();
    private final Set<OrderId> concerned = new HashSet<>();
    private final List<Signal> unsent = new ArrayList<>();
    private int unanswered;

    StripeSignals(Clock clock) {
        this.clock = clock;
    }

    /** @param it the intent, refund or dispute that has changed */
    void notice(JsonNode it) {
        if (it.path("object").asText().equals("payment_intent")) {
            ordersByIntent.put(
                    it.path("id").asText(),
                    OrderId.parse(it.at("/metadata/order_id").asText()));
            return;
        }
        OrderId order = Objects.requireNonNull(
                ordersByIntent.get(it.path("payment_intent").asText()));
        concerned.add(order);
        unsent.removeIf(signal -> signal.order().equals(order));
        DELAYS.forEach(delay -> unsent.add(new Signal(order, clock.instant().plus(delay))));
    }

    /** The webhook is refused, and therefore repeated, until the capture is recorded. */
    void offer(Shop world, Services services, List<Runnable> steps) {
        var edge = Services.free(services.payments);
        for (Signal signal : unsent) {
            if (edge != null
                    && !signal.due().isAfter(clock.instant())
                    && world.tables.payments.rows.get(signal.order()) instanceof Payment.Captured) {
                steps.add(() -> send(signal, edge));
            }
        }
    }

    private void send(Signal signal, Process<OrderId, Payment, PaymentInput, ProviderCall> edge) {
        unsent.remove(signal);
        unanswered++;
        var answer = edge.commands().submit(new PaymentInput.Signalled(signal.order(), true));
        edge.whenKilled(() -> answer.completeExceptionally(
                new IllegalStateException("The simulated service was killed before it replied")));
        answer.whenComplete((payment, failure) -> {
            unanswered--;
            if (failure != null) {
                unsent.add(signal);
            }
        });
    }

    boolean concerned(OrderId order) {
        return concerned.contains(order);
    }

    boolean areDone() {
        return unsent.isEmpty() && unanswered == 0;
    }
}
