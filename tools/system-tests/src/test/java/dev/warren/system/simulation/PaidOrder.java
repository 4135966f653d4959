package dev.warren.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentMethod;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserId;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.saga.Progress;
import dev.warren.orders.saga.Purchase;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.joda.money.Money;

/**
 * A confirmed order and its payment, each with the decider of its service. The order's events and the provider's answers
 * reach the payment late, repeatedly and in any order. The provider pays every refund, even beyond the payment.
 */
final class PaidOrder {

    static final OrderId ID = OrderId.parse("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071");

    private static final UserId USER = UserId.parse("019a0b1c-0000-7000-8000-000000000001");
    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Duration WAIT = Duration.ofMinutes(15);
    private static final OrderSaga ORDERS = new OrderSaga(new Deadlines(WAIT, WAIT));
    private static final PaymentDecider PAYMENTS = new PaymentDecider(new ProviderTerms(
            Duration.ofSeconds(8),
            Duration.ofSeconds(4),
            Duration.ofMillis(200),
            Duration.ofSeconds(30),
            Duration.ofHours(23),
            WAIT,
            Duration.ofDays(21)));

    final List<PublishedEvent> published = new ArrayList<>();
    /** What the provider has paid, by the refund's key. */
    final Map<String, Money> refunds = new HashMap<>();

    Order state;

    private final SplittableRandom random;
    private final List<PaymentInput> inFlight = new ArrayList<>();
    private Payment payment;

    PaidOrder(List<OrderLine> lines, SplittableRandom random) {
        this.random = random;
        Money total = OrderLines.total(lines);
        var placed = new OrderPlaced(ID, USER, OrderLines.items(lines), total, PaymentMethod.card("pm_card"), "DE");
        state = new Order.Confirmed(new Purchase(placed, null, null, lines, null, null), new Progress(3, NOW, NOW));
        Bill bill = Bill.of(new PaymentInput.PaymentRequested(ID, USER, total, "pm_card"), NOW);
        payment = new Payment.Captured(bill, "pi_1", Answer.first(NOW));
    }

    long version() {
        return state.progress().sequence();
    }

    Decision<Order, Void> submit(OrderInput command) {
        Decision<Order, Void> decision = ORDERS.decide(state, command, NOW);
        if (decision instanceof Decided<Order, Void> decided) {
            state = decided.state();
            decided.published().forEach(this::publish);
        }
        return decision;
    }

    private void publish(PublishedEvent it) {
        published.add(it);
        Object event = ShopEvents.read(ShopEvents.typeOf(it.event()).name(), ShopEvents.write(it.event()));
        assertThat(event).isEqualTo(it.event());
        if (event instanceof ItemsReturned || event instanceof OrderCancelled) {
            inFlight.add(PAYMENTS.toInput(event, it.sequence()));
        }
    }

    /** Delivers some of the waiting inputs to the payment. */
    void deliverSome() {
        while (!inFlight.isEmpty() && random.nextBoolean()) {
            int pick = random.nextInt(inFlight.size());
            PaymentInput input = random.nextInt(4) == 0 ? inFlight.get(pick) : inFlight.remove(pick);
            assertThat(pay(input)).as("%s", input).isNotInstanceOf(Contradiction.class);
        }
    }

    void deliverAll() {
        while (!inFlight.isEmpty()) {
            deliverSome();
        }
    }

    private Decision<Payment, ProviderCall> pay(PaymentInput input) {
        Decision<Payment, ProviderCall> decision = PAYMENTS.decide(payment, input, NOW);
        if (decision instanceof Decided<Payment, ProviderCall> decided) {
            payment = decided.state();
            decided.effects().forEach(call -> perform((GiveBack) call));
        }
        return decision;
    }

    private void perform(GiveBack call) {
        assertThat(refunds.computeIfAbsent(call.key(), key -> call.amount())).isEqualTo(call.amount());
        var refund = new Refund(call.key(), call.amount(), RefundStatus.SUCCEEDED, "re_" + call.key());
        inFlight.add(new PaymentInput.RefundAnswered(ID, Returns.of(refund)));
    }
}
