package dev.warren.system.people;

import static dev.warren.system.people.Rule.NO_MESSAGE_IS_REJECTED;

import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentHolds;
import dev.warren.events.PaymentMethod;
import dev.warren.events.UserId;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.saga.Progress;
import dev.warren.orders.saga.Purchase;
import dev.warren.payments.ProviderCalls;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentHoldsReply;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.ledger.Account;
import dev.warren.payments.ledger.Booking;
import dev.warren.payments.ledger.Entry;
import dev.warren.payments.ledger.Snapshot;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.system.people.Request.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.joda.money.Money;

/** The real deciders and the real ledger rule for one paid order, with their state in memory and a settable clock. */
final class Services {

    static final OrderId ORDER = OrderId.parse("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071");

    private static final UserId USER = UserId.parse("019a0b1c-0000-7000-8000-000000000001");
    private static final String CAPTURE = "pi_1";
    private static final Account ACCOUNT = new Account(ORDER.value(), null, CAPTURE, null);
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

    private final Network network;
    private final ProviderCalls calls;
    private final List<Entry> ledger = new ArrayList<>();
    private Instant now = Instant.parse("2026-03-01T10:00:00Z");
    private Order order;
    private Payment.Captured payment;

    Services(List<OrderLine> lines, PaymentProvider provider, Network network) {
        this.network = network;
        calls = new ProviderCalls(provider, () -> pass(Duration.ofMillis(1)));
        Money total = OrderLines.total(lines);
        var placed = new OrderPlaced(ORDER, USER, OrderLines.items(lines), total, PaymentMethod.card("pm_card"), "DE");
        order = new Order.Confirmed(new Purchase(placed, null, null, lines, null, null), new Progress(3, now, now));
        Bill bill = Bill.of(new PaymentInput.PaymentRequested(ORDER, USER, total, "pm_card"), now);
        payment = new Payment.Captured(bill, CAPTURE, Answer.first(now));
        book();
    }

    /** Advances the clock, and returns the new time. */
    Instant pass(Duration time) {
        now = now.plus(time);
        return now;
    }

    Order order() {
        return order;
    }

    Payment.Captured payment() {
        return payment;
    }

    PaymentHolds.Found holds() {
        return PaymentHoldsReply.of(List.of(payment), null);
    }

    List<Entry> ledger() {
        return List.copyOf(ledger);
    }

    Reply dryRun(Change command) {
        return reply(ORDERS.decide(order, command, now));
    }

    Reply submit(Change command) {
        Decision<Order, Void> decision = ORDERS.decide(order, command, now);
        if (decision instanceof Decided<Order, Void> decided) {
            order = decided.state();
            decided.published().stream()
                    .filter(it -> it.event() instanceof ItemsReturned || it.event() instanceof OrderCancelled)
                    .forEach(it -> network.sendEvent(() -> consume(PAYMENTS.toInput(it.event(), it.sequence()))));
        }
        return reply(decision);
    }

    /** Reads Stripe first, as the controller does. */
    Reply submit(StaffCommand command) {
        if (PaymentStatus.of(payment) != PaymentStatus.REFUNDING) {
            consume(calls.perform(new ProviderCall.Look(ORDER, CAPTURE, now)));
        }
        return decide(command);
    }

    void webhook() {
        consume(new PaymentInput.Signalled(ORDER, true));
    }

    private void consume(PaymentInput input) {
        Reply reply = decide(input);
        NO_MESSAGE_IS_REJECTED.require(reply.isAccepted(), "%s", reply.refusal());
    }

    private Reply decide(PaymentInput input) {
        Decision<Payment, ProviderCall> decision = PAYMENTS.decide(payment, input, now);
        if (decision instanceof Decided<Payment, ProviderCall> decided) {
            long before = payment.version();
            payment = (Payment.Captured) decided.state();
            if (payment.version() != before) {
                book();
            }
            decided.effects().forEach(call -> network.sendForStripe(() -> perform(call)));
        }
        return reply(decision);
    }

    private void perform(ProviderCall call) {
        PaymentInput result = calls.perform(call);
        network.sendForStripe(() -> consume(result));
    }

    private void book() {
        ledger.addAll(Booking.of(ledger, new Snapshot(ACCOUNT, payment.bill().amount(), now, payment.returns()), null));
    }

    private static Reply reply(Decision<?, ?> decision) {
        return switch (decision) {
            case Decided<?, ?> _ -> Reply.ACCEPTED;
            case Ignored<?, ?> _ -> Reply.UNCHANGED;
            case Contradiction<?, ?> it -> Reply.refused(it.reason().replace(" " + ORDER, ""));
        };
    }
}
