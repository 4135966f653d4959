package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.simulation.Reaction.become;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.ApprovalEvent.ApprovalRequested;
import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.events.UserLookup.Credit;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.ApprovalGranted;
import dev.warren.orders.saga.OrderInput.ApprovalRefused;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CreditRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.PaymentDeclined;
import dev.warren.orders.saga.OrderInput.PaymentDelayed;
import dev.warren.orders.saga.OrderInput.PaymentRefunded;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.simulation.DeciderVerifier;
import dev.warren.simulation.FakeParticipant;
import dev.warren.simulation.Reaction;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks one order in every order of its messages, against models of user-service and payment-service. */
@Tag("slow")
class OrderSagaVerificationTest {

    /** Each may arrive once, at any time. Add a new command of the order here. */
    private static final List<OrderInput> COMMANDS =
            List.of(new CancelOrder(ORDER), new ResendRequest(ORDER), new FulfillOrder(ORDER));

    private enum Credit {
        NONE,
        RESERVED,
        REFUSED,
        RELEASED
    }

    private enum Approval {
        NONE,
        GRANTED,
        REFUSED
    }

    private enum Payment {
        NONE,
        WAITS_FOR_CUSTOMER,
        CAPTURED,
        DECLINED,
        REFUNDED,
        CANCELLED_BEFORE_REQUEST
    }

    private static final Reaction<Credit> RESERVE =
            become(Credit.RESERVED).reply(new CreditReserved(ORDER, USER, TOTAL));
    private static final Reaction<Credit> REFUSE =
            become(Credit.REFUSED).reply(new CreditRefused(ORDER, USER, CreditRefusal.INSUFFICIENT_CREDIT));
    private static final Reaction<Credit> RELEASE =
            become(Credit.RELEASED).reply(new CreditReleased(ORDER, USER, TOTAL));

    private static final Reaction<Payment> CAPTURE =
            become(Payment.CAPTURED).reply(new PaymentCaptured(ORDER, USER, TOTAL));
    private static final Reaction<Payment> DECLINE =
            become(Payment.DECLINED).reply(new PaymentDeclined(ORDER, USER, TOTAL));
    private static final Reaction<Payment> REFUND =
            become(Payment.REFUNDED).reply(new PaymentRefunded(ORDER, USER, TOTAL));
    private static final PaymentDelayed DELAYED = new PaymentDelayed(
            ORDER, USER, TOTAL, new Order.Delay("customer", 1), Story.START_TIME.plus(Duration.ofHours(1)));

    private static final FakeParticipant<Payment> PAYMENTS = FakeParticipant.of("payment-service", Payment.NONE)
            .on(PaymentRequested.class, (payment, request) -> switch (payment) {
                case NONE ->
                    List.of(
                            CAPTURE,
                            DECLINE,
                            CAPTURE.reply(DELAYED),
                            become(Payment.WAITS_FOR_CUSTOMER).reply(DELAYED));
                case WAITS_FOR_CUSTOMER -> List.of(become(payment));
                case CAPTURED -> List.of(CAPTURE);
                case DECLINED, CANCELLED_BEFORE_REQUEST -> List.of(DECLINE);
                case REFUNDED -> List.of(REFUND);
            })
            .on(OrderCancelled.class, (payment, cancellation) -> switch (payment) {
                case NONE -> List.of(become(Payment.CANCELLED_BEFORE_REQUEST));
                case WAITS_FOR_CUSTOMER -> List.of(DECLINE, REFUND.reply(new PaymentCaptured(ORDER, USER, TOTAL)));
                case CAPTURED -> List.of(REFUND);
                case DECLINED, REFUNDED, CANCELLED_BEFORE_REQUEST -> List.of(become(payment));
            });

    /** @param afterRelease how it reacts to an order whose cancellation came first */
    private static FakeParticipant<Credit> users(Reaction<Credit> afterRelease) {
        return FakeParticipant.of("user-service", Credit.NONE)
                .on(OrderPlaced.class, (credit, order) -> switch (credit) {
                    case NONE -> List.of(RESERVE, REFUSE);
                    case RESERVED -> List.of(RESERVE);
                    case REFUSED -> List.of(REFUSE);
                    case RELEASED -> List.of(afterRelease);
                })
                .on(OrderCancelled.class, (credit, cancellation) -> List.of(RELEASE));
    }

    private static DeciderVerifier<Order, OrderInput, Void> verifier(FakeParticipant<Credit> users) {
        var verifier = verifier(users, Approvals.NONE);
        COMMANDS.forEach(verifier::mayReceive);
        return verifier;
    }

    private static DeciderVerifier<Order, OrderInput, Void> verifier(
            FakeParticipant<Credit> users, Approvals approvals) {
        return DeciderVerifier.of(
                        new OrderSaga(Fixtures.DEADLINES, approvals),
                        new PlaceOrder(Fixtures.aPurchase()),
                        Order::isSettled)
                .deadline(
                        order -> order instanceof Order.Open open ? open.deadline() : null,
                        order -> new DeadlinePassed(ORDER))
                .participant(users)
                .participant(PAYMENTS)
                .invariant(
                        "a confirmed order holds its credit and its money",
                        it -> !(it.state() instanceof Order.Confirmed)
                                || (it.stateOf(users) == Credit.RESERVED && it.stateOf(PAYMENTS) == Payment.CAPTURED))
                .invariant(
                        "a settled cancellation has given back credit and money",
                        it -> !(it.state() instanceof Order.Cancelled order && order.isSettled())
                                || (it.stateOf(users) != Credit.RESERVED
                                        && it.stateOf(PAYMENTS) != Payment.CAPTURED
                                        && it.stateOf(PAYMENTS) != Payment.WAITS_FOR_CUSTOMER));
    }

    @Test
    void every_order_settles_and_its_credit_and_money_are_kept_or_given_back() {
        assertThat(verifier(users(become(Credit.RELEASED))).verify().statesAtBound())
                .isZero();
    }

    /** These commands are checked apart from the others, because each one multiplies the number of states. */
    @Test
    void an_order_also_settles_with_a_new_address_a_shipment_and_a_return_at_any_time() {
        var unit = List.of(new OrderInput.Units(1, null, 1));
        var verifier = verifier(users(become(Credit.RELEASED)), Approvals.NONE)
                .mayReceive(new CancelOrder(ORDER))
                .mayReceive(new OrderInput.ChangeAddress(ORDER, Fixtures.ADDRESS))
                .mayReceive(new OrderInput.Ship(ORDER, unit, Tracking.NONE, Submission.of("key", null)))
                .mayReceive(new OrderInput.ReturnItems(
                        ORDER,
                        unit,
                        true,
                        true,
                        null,
                        new ReturnTerms(Provider.SIMULATED, true, null),
                        Submission.of("key", 4L)))
                .invariant(
                        "only an order that was paid has a shipment or a return",
                        it -> it.state() == null
                                || it.state().confirmedAt() != null
                                || (!it.state().hasShipped()
                                        && it.state().history().returns().isEmpty()));

        assertThat(verifier.verify().statesAtBound()).isZero();
    }

    @Test
    void the_saga_relies_on_user_service_to_remember_a_cancellation_that_overtakes_its_order() {
        assertThatThrownBy(verifier(users(RESERVE))::verify)
                .hasMessageContaining("a settled cancellation has given back credit and money");
    }

    @Test
    void no_payment_begins_before_both_approvers_have_granted_the_order() {
        var stock = approver("stock");
        var fraud = approver("fraud");
        var verifier = verifier(users(become(Credit.RELEASED)), new Approvals("stock,fraud", Duration.ofMinutes(5)))
                .mayReceive(new ResendRequest(ORDER))
                .participant(stock)
                .participant(fraud)
                .invariant(
                        "a payment follows both grants",
                        it -> it.stateOf(PAYMENTS) == Payment.NONE
                                || it.stateOf(PAYMENTS) == Payment.CANCELLED_BEFORE_REQUEST
                                || (it.stateOf(stock) == Approval.GRANTED && it.stateOf(fraud) == Approval.GRANTED));

        assertThat(verifier.verify().statesAtBound()).isZero();
    }

    private static FakeParticipant<Approval> approver(String name) {
        var grant = become(Approval.GRANTED).reply(new ApprovalGranted(ORDER, name));
        var refuse = become(Approval.REFUSED).reply(new ApprovalRefused(ORDER, name, "no"));
        return FakeParticipant.of(name, Approval.NONE)
                .on(ApprovalRequested.class, (approval, request) -> switch (approval) {
                    case NONE -> List.of(grant, refuse);
                    case GRANTED -> List.of(grant);
                    case REFUSED -> List.of(refuse);
                });
    }
}
