package dev.warren.orders.saga;

import static dev.warren.events.CancellationReason.BY_CUSTOMER;
import static dev.warren.events.CancellationReason.BY_STAFF;
import static dev.warren.events.CancellationReason.CREDIT_TIMEOUT;
import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.START;
import static dev.warren.orders.Fixtures.TOTAL;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.Fixtures.aCancelledOrderWithoutItsRefund;
import static dev.warren.orders.Fixtures.aConfirmedOrder;
import static dev.warren.orders.Fixtures.aPurchase;
import static dev.warren.orders.Fixtures.anOrderAwaitingCredit;
import static dev.warren.orders.Fixtures.anOrderAwaitingPayment;
import static dev.warren.orders.Fixtures.anOrderWithoutAnAnswerAboutCredit;
import static dev.warren.orders.saga.Outstanding.NOTHING;
import static dev.warren.orders.saga.Outstanding.RELEASE_AND_REFUND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.events.CancellationReason;
import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.PaymentRequested;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import dev.warren.messaging.Decision;
import dev.warren.messaging.PublishedEvent;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Order.AwaitingPayment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.OrderInput.Answer;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CreditRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.PaymentDeclined;
import dev.warren.orders.saga.OrderInput.PaymentRefunded;
import dev.warren.simulation.Story;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OrderSagaTest {

    private static final Instant LATER = START.plus(Duration.ofMinutes(3));

    @Test
    void the_payment_request_has_a_hash_of_user_and_key_that_no_release_may_change() {
        var keyed = new Purchase(aPurchase().placed(), "cart-1");
        var request = new PaymentRequested(
                ORDER,
                USER,
                TOTAL,
                "pm_card_visa",
                null,
                null,
                "b5fa67618d2b5c6de0feada58567e42a6297150e2aeaec8470b9a7da039c256c");

        given(new Order.AwaitingCredit(keyed, anOrderAwaitingCredit().progress(), LATER))
                .when(new CreditReserved(ORDER, USER, TOTAL))
                .expectPublished(new PublishedEvent(request, 2, LATER));
    }

    @Test
    void reserved_credit_requests_the_payment_and_starts_its_deadline() {
        given(anOrderAwaitingCredit())
                .when(new CreditReserved(ORDER, USER, TOTAL))
                .expectState(new AwaitingPayment(
                        aPurchase(), new Progress(2, START, LATER), LATER.plus(Duration.ofMinutes(15))))
                .expectPublished(
                        new PublishedEvent(new PaymentRequested(ORDER, USER, TOTAL, "pm_card_visa"), 2, LATER));
    }

    @Test
    void an_earlier_event_is_published_again_with_its_sequence_and_time_unless_it_is_a_request() {
        var order = new Order.Confirmed(aPurchase(), new Progress(3, START, START));
        var placed = new OrderInput.EarlierEvent("order.placed.v2", 1, START);
        var request = new OrderInput.EarlierEvent("order.payment-requested.v1", 2, START);

        given(order)
                .when(new OrderInput.ResendRequest(ORDER, placed))
                .expectState(order)
                .expectPublished(new PublishedEvent(aPurchase().placed(), 1, START));
        given(order).when(new OrderInput.ResendRequest(ORDER, request)).expectIgnored();
    }

    @Test
    void the_free_order_events_of_an_earlier_release_are_published_again_as_ordinary_ones() {
        var free = Fixtures.aFreePurchase();
        var order = new Cancelled(free, new Progress(2, START, LATER), BY_CUSTOMER, NOTHING, START, null, null, null);
        var confirmed = new OrderInput.EarlierEvent("order.free-confirmed.v1", 1, START);
        var cancelled = new OrderInput.EarlierEvent("order.free-cancelled.v1", 2, LATER);

        given(order)
                .when(new OrderInput.ResendRequest(ORDER, confirmed))
                .expectPublished(new PublishedEvent(
                        new OrderConfirmed(
                                ORDER, USER, free.total(), free.placed().items(), "JP"),
                        1,
                        START));
        given(order)
                .when(new OrderInput.ResendRequest(ORDER, cancelled))
                .expectPublished(
                        new PublishedEvent(new OrderCancelled(ORDER, USER, free.total(), BY_CUSTOMER), 2, LATER));
    }

    @Test
    void a_deadline_that_was_moved_or_belonged_to_the_state_before_is_ignored() {
        var waiting = anOrderAwaitingPayment();
        given(waiting)
                .at(anOrderAwaitingCredit().deadline())
                .when(new DeadlinePassed(ORDER))
                .expectIgnored();
        given(waiting)
                .at(waiting.deadline().minusMillis(1))
                .when(new DeadlinePassed(ORDER))
                .expectIgnored();
    }

    @Test
    void the_confirmation_lists_the_items() {
        given(anOrderAwaitingPayment())
                .when(new OrderInput.PaymentCaptured(ORDER, USER, TOTAL))
                .expectEvents(new OrderConfirmed(ORDER, USER, TOTAL, Fixtures.ITEMS, "DE"));
    }

    @Test
    void a_cancellation_by_staff_is_marked_in_every_state_and_when_it_is_resent() {
        var event = new OrderCancelled(ORDER, USER, TOTAL, BY_STAFF, true);
        for (Order order : List.of(anOrderAwaitingCredit(), anOrderAwaitingPayment(), aConfirmedOrder())) {
            given(order).when(new CancelOrder(ORDER)).expectEvents(event);
        }
        given(new Cancelled(aPurchase(), Fixtures.after(2), BY_STAFF, Outstanding.RELEASE))
                .when(new OrderInput.ResendRequest(ORDER))
                .expectState(new Cancelled(aPurchase(), new Progress(3, START, LATER), BY_STAFF, Outstanding.RELEASE))
                .expectEvents(event);
    }

    @Test
    void a_returned_order_keeps_its_times_and_its_author_until_it_is_settled() {
        given(new Order.Confirmed(aPurchase(), Fixtures.after(4), START, START.plusSeconds(1)))
                .when(new CancelOrder(ORDER, true, false, Submission.PLAIN.by("sam")))
                .when(new OrderInput.CreditReleased(ORDER, USER, TOTAL))
                .when(new OrderInput.ResendRequest(ORDER))
                .when(new OrderInput.PaymentRefunded(ORDER, USER, TOTAL))
                .expectState(new Cancelled(
                        aPurchase(),
                        new Progress(7, START, LATER),
                        BY_STAFF,
                        Outstanding.NOTHING,
                        START,
                        START.plusSeconds(1),
                        null,
                        "sam"));
    }

    @Test
    void a_customer_can_cancel_a_confirmed_order_which_is_settled_once_credit_and_money_are_back() {
        given(aConfirmedOrder())
                .when(new OrderInput.CancelOwnOrder(ORDER, Duration.ofDays(1)))
                .expectState(new Cancelled(
                        aPurchase(),
                        new Progress(4, START, LATER),
                        BY_CUSTOMER,
                        RELEASE_AND_REFUND,
                        aConfirmedOrder().confirmedAt(),
                        null,
                        null,
                        null))
                .expectPublished(new PublishedEvent(new OrderCancelled(ORDER, USER, TOTAL, BY_CUSTOMER), 4, LATER));
        given(cancelled(4, BY_CUSTOMER, RELEASE_AND_REFUND))
                .when(new CreditReleased(ORDER, USER, TOTAL))
                .expectState(cancelled(4, BY_CUSTOMER, Outstanding.REFUND))
                .expectEvents();
        given(cancelled(4, BY_CUSTOMER, Outstanding.REFUND))
                .when(new PaymentRefunded(ORDER, USER, TOTAL))
                .expectState(cancelled(4, BY_CUSTOMER, NOTHING))
                .expectEvents();
        assertThat(cancelled(4, BY_CUSTOMER, Outstanding.REFUND).isSettled()).isFalse();
        assertThat(cancelled(4, BY_CUSTOMER, NOTHING).isSettled()).isTrue();
    }

    @Test
    void what_no_order_of_deliveries_explains_is_a_contradiction_that_says_which_and_why() {
        given(anOrderAwaitingCredit())
                .when(new PaymentCaptured(ORDER, USER, TOTAL))
                .expectRejected("'payment captured' for order %s was rejected: no payment has been requested yet"
                        .formatted(ORDER));
        given(anOrderAwaitingPayment())
                .when(new CreditRefused(ORDER, USER, CreditRefusal.UNKNOWN_USER))
                .expectRejected(
                        "'credit refused' for order %s was rejected: the credit is already reserved".formatted(ORDER));
        given(aConfirmedOrder())
                .when(new PaymentDeclined(ORDER, USER, TOTAL))
                .expectRejected("'payment declined' for order %s was rejected: the payment is already captured"
                        .formatted(ORDER));
        given(null)
                .when(new CreditReserved(ORDER, USER, TOTAL))
                .expectRejected("'credit reserved' for order %s was rejected: there is no such order".formatted(ORDER));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistaken")
    void an_answer_about_another_amount_currency_or_user_is_no_answer_to_the_order(
            Answer answer, Order state, String because) {
        given(state)
                .when(answer)
                .expectRejected(
                        "%s for order %s was rejected: %s".formatted(Decision.describe(answer), ORDER, because));
    }

    static Stream<Arguments> mistaken() {
        var cent = Money.parse("EUR 0.01");
        var dollars = Money.parse("USD 64.40");
        var somebody = UserId.parse("019b2f4e-6a10-7c3d-9f21-000000000000");
        String whose = "the order belongs to user %s, not user %s".formatted(USER, somebody);
        var unpaid = anOrderAwaitingPayment();
        var unrefunded = aCancelledOrderWithoutItsRefund();
        var unreleased = anOrderWithoutAnAnswerAboutCredit();
        return Stream.of(
                Arguments.of(
                        new PaymentCaptured(ORDER, USER, cent), unpaid, "the order total is EUR 64.40, not EUR 0.01"),
                Arguments.of(
                        new PaymentCaptured(ORDER, USER, dollars),
                        unpaid,
                        "the order total is EUR 64.40, not USD 64.40"),
                Arguments.of(new PaymentCaptured(ORDER, somebody, TOTAL), unpaid, whose),
                Arguments.of(
                        new PaymentDeclined(ORDER, USER, cent), unpaid, "the order total is EUR 64.40, not EUR 0.01"),
                Arguments.of(
                        new PaymentRefunded(ORDER, USER, cent),
                        unrefunded,
                        "the order total is EUR 64.40, not EUR 0.01"),
                Arguments.of(
                        new CreditReserved(ORDER, USER, cent),
                        anOrderAwaitingCredit(),
                        "the order total is EUR 64.40, not EUR 0.01"),
                Arguments.of(new CreditRefused(ORDER, somebody, CreditRefusal.UNKNOWN_USER), unreleased, whose),
                Arguments.of(
                        new CreditReleased(ORDER, USER, cent),
                        unreleased,
                        "the order total is EUR 64.40, not EUR 0.01"),
                Arguments.of(
                        new CreditReleased(ORDER, USER, Money.parse("USD 0.00")),
                        unreleased,
                        "the order total is EUR 64.40, not USD 0.00"));
    }

    @Test
    void a_release_of_nothing_settles_an_order_whose_credit_was_never_reserved() {
        given(anOrderWithoutAnAnswerAboutCredit())
                .when(new CreditReleased(ORDER, USER, Money.parse("EUR 0.00")))
                .expectState(cancelled(2, CREDIT_TIMEOUT, NOTHING))
                .expectEvents();
    }

    @Test
    void answers_about_credit_are_about_the_order_they_name() {
        var saga = new OrderSaga(Fixtures.DEADLINES);
        var input = saga.toInput(new UserEvent.CreditRefused(ORDER, USER, CreditRefusal.UNKNOWN_USER), 1);
        assertThat(input).isEqualTo(new CreditRefused(ORDER, USER, CreditRefusal.UNKNOWN_USER));
        assertThat(saga.key(input)).isEqualTo(ORDER);
    }

    @Test
    void deadlines_out_of_bounds_are_refused_with_key_bounds_and_value() {
        assertThatThrownBy(() -> new Deadlines(Duration.ZERO, Duration.ofMinutes(15)))
                .hasMessage("orders.credit-deadline must be 1ms..1d but was 0s");
        assertThatThrownBy(() -> new Deadlines(Duration.ofMinutes(5), Duration.ofHours(25)))
                .hasMessage("orders.payment-deadline must be 1ms..1d but was 25h");
    }

    private static Story<Order, OrderInput, Void> given(@Nullable Order state) {
        return Story.of(new OrderSaga(Fixtures.DEADLINES)).givenState(state).at(LATER);
    }

    private static Cancelled cancelled(long events, CancellationReason reason, Outstanding outstanding) {
        return new Cancelled(aPurchase(), new Progress(events, START, LATER), reason, outstanding);
    }

    @Test
    void the_newest_wait_of_the_payment_sets_the_deadline_in_whichever_order_they_come() {
        var bank = new Order.Delay("bank", 2);
        Instant until = LATER.plus(Duration.ofDays(21));
        var settling = new AwaitingPayment(
                aPurchase(), new Progress(2, START, LATER), until.plus(Duration.ofMinutes(1)), bank);

        given(anOrderAwaitingPayment())
                .when(new OrderInput.PaymentDelayed(ORDER, USER, TOTAL, bank, until))
                .expectState(settling)
                .expectEvents();
        given(settling)
                .when(new OrderInput.PaymentDelayed(ORDER, USER, TOTAL, new Order.Delay("customer", 1), LATER))
                .expectIgnored();
    }

    @Test
    void the_window_counts_from_the_confirmation_and_not_from_the_last_change() {
        given(new Order.Confirmed(aPurchase(), new Progress(3, START, LATER), START, null))
                .when(new OrderInput.CancelOwnOrder(ORDER, Duration.ofMinutes(1)))
                .expectRejectedContaining("could be cancelled until " + START.plusSeconds(60));
    }

    @Test
    void without_a_window_a_slow_clock_does_not_let_the_customer_cancel() {
        given(aConfirmedOrder())
                .at(START)
                .when(new OrderInput.CancelOwnOrder(ORDER, Duration.ZERO))
                .expectRejectedContaining("ask the shop's support");
    }

    @Test
    void an_abandoned_payment_is_not_reported_as_a_declined_card() {
        var event = new PaymentEvent.PaymentDeclined(
                new PaymentId(UUID.randomUUID()), ORDER, USER, TOTAL, PaymentRefusal.DECLINED_BY_PROVIDER, true);

        given(anOrderAwaitingPayment())
                .when(OrderInput.of(event, 2))
                .expectEvents(new OrderCancelled(ORDER, USER, TOTAL, CancellationReason.PAYMENT_ABANDONED));
    }

    @Test
    void a_chargeback_settles_a_cancelled_order() {
        var event = new PaymentEvent.PaymentChargedBack(
                new PaymentId(UUID.randomUUID()), ORDER, USER, Money.parse("EUR 10.00"), "du_1");

        given(aCancelledOrderWithoutItsRefund())
                .when(OrderInput.of(event, 4))
                .expectState(cancelled(4, BY_CUSTOMER, NOTHING));
    }

    @Test
    void a_credit_refusal_with_an_unknown_reason_is_not_given_a_false_one() {
        given(anOrderAwaitingCredit())
                .when(new CreditRefused(ORDER, USER, CreditRefusal.UNRECOGNIZED))
                .expectRejectedContaining("upgrade order-service");
    }
}
