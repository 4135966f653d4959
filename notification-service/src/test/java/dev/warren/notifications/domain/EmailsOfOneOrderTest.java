package dev.warren.notifications.domain;

import static dev.warren.notifications.Fixtures.ADA;
import static dev.warren.notifications.Fixtures.ORDER;
import static dev.warren.notifications.Fixtures.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderItem;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentStep;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision.Decided;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Topic.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

/** Which emails are sent when several events of an order meet. */
class EmailsOfOneOrderTest {

    private static final PaymentId PAYMENT = new PaymentId(ORDER.value());
    private static final Money TEN = Money.parse("EUR 10");
    private static final Object SUCCEEDED = new PaymentStep.RefundSucceeded(PAYMENT, ORDER, ADA, TEN, "re_1");
    private static final Object FAILED = new PaymentStep.RefundFailed(PAYMENT, ORDER, ADA, TEN, "re_1");
    private static final Object CANCELLED = new PaymentStep.RefundCancelled(PAYMENT, ORDER, ADA, TEN, "re_1");

    private final NotificationDecider decider = new NotificationDecider(Channel.EMAIL, Fixtures.ADDRESS_DEADLINE);
    private final List<Notify> sent = new ArrayList<>();
    private Recipient ada = Fixtures.adaWithAddress();
    private Instant now = START;

    @Test
    void a_free_order_gets_one_email_for_both_types_of_an_event() {
        Money zero = Money.parse("EUR 0");
        var items = List.of(new OrderItem("SAMPLE", 1, zero));

        receive(new OrderEvent.FreeOrderConfirmed(ORDER, ADA, items, zero, "DE"), 1);
        receive(new OrderEvent.OrderConfirmed(ORDER, ADA, zero, items), 1);
        receive(new OrderEvent.OrderCancelled(ORDER, ADA, zero, CancellationReason.BY_STAFF, true), 3);
        receive(new OrderEvent.FreeOrderCancelled(ORDER, ADA, zero, CancellationReason.BY_CUSTOMER, true), 2);

        assertThat(kinds()).containsExactly(Kind.ORDER_CONFIRMED, Kind.ORDER_CANCELLED);
    }

    @Test
    void a_refund_whose_failure_arrived_first_is_not_announced() {
        receive(FAILED, 3);
        receive(SUCCEEDED, 2);

        assertThat(kinds()).containsExactly(Kind.REFUND_FAILED);
    }

    @Test
    void the_refund_that_replaces_a_failed_one_and_a_refund_of_another_amount_are_announced() {
        receive(FAILED, 3);
        receive(new PaymentStep.RefundSucceeded(PAYMENT, ORDER, ADA, Money.parse("EUR 5"), "re_0"), 2);
        receive(SUCCEEDED, 4);

        assertThat(kinds()).containsExactly(Kind.REFUND_FAILED, Kind.REFUND_SUCCEEDED, Kind.REFUND_SUCCEEDED);
    }

    @Test
    void a_refund_is_announced_although_others_of_the_same_amount_have_failed() {
        receive(new PaymentStep.RefundFailed(PAYMENT, ORDER, ADA, TEN, "re_2"), 3);
        receive(new PaymentStep.RefundFailed(PAYMENT, ORDER, ADA, TEN), 4);
        receive(SUCCEEDED, 2);

        assertThat(kinds()).containsExactly(Kind.REFUND_FAILED, Kind.REFUND_FAILED, Kind.REFUND_SUCCEEDED);
    }

    @Test
    void the_email_about_a_refund_is_not_retried_once_the_refund_is_cancelled() {
        receive(SUCCEEDED, 2);
        Notify first = sent.getFirst();
        decide(first.to("Ada", "ada@example.org").putOff());
        receive(CANCELLED, 3);

        now = START.plusSeconds(3600);
        decide(first.postponed());

        assertThat(sent).containsExactly(first);
    }

    @Test
    void the_email_about_a_refund_stops_waiting_for_an_address_once_the_refund_is_cancelled() {
        ada = Fixtures.adaWithoutAddress();
        receive(SUCCEEDED, 2);
        decide(sent.removeFirst().userNotFound());
        receive(CANCELLED, 3);

        decide(Fixtures.REGISTERED);

        assertThat(sent).isEmpty();
    }

    @Test
    void each_shipment_and_correction_gets_one_email_even_after_a_cancellation() {
        receive(new OrderEvent.OrderCancelled(ORDER, ADA, Fixtures.TOTAL, CancellationReason.BY_STAFF, true), 7);
        for (int delivery = 0; delivery < 2; delivery++) {
            receive(secondShipment(), 5);
            receive(Fixtures.shipped(Fixtures.TRACKING), 4);
            receive(Fixtures.corrected(Fixtures.TRACKING), 6);
        }

        assertThat(kinds())
                .containsExactly(Kind.ORDER_CANCELLED, Kind.ORDER_SHIPPED, Kind.ORDER_SHIPPED, Kind.ORDER_SHIPPED);
    }

    @Test
    void tracking_details_are_neither_sent_nor_retried_after_their_correction() {
        receive(Fixtures.shipped(Fixtures.TRACKING), 4);
        receive(Fixtures.corrected(Fixtures.TRACKING), 7);
        receive(Fixtures.corrected(Fixtures.TRACKING), 6);
        receive(secondShipment(), 5);
        now = now.plus(Notification.Sending.WINDOW);
        decide(new NotificationInput.DeadlinePassed(ORDER, ADA, new Topic(Kind.ORDER_SHIPPED, 4, 0)));

        assertThat(sent).map(it -> it.notice().topic().step()).containsExactly(4L, 7L, 5L);
    }

    private static Object secondShipment() {
        return new OrderEvent.OrderShipped(
                ORDER, ADA, Fixtures.TOTAL, 2, Fixtures.PARCEL, Fixtures.TRACKING, Fixtures.UNITS, null, null, null);
    }

    @Test
    void an_erased_user_gets_no_email_about_a_shipment() {
        ada = Fixtures.adaErased();
        receive(Fixtures.shipped(Fixtures.TRACKING), 4);

        assertThat(sent).isEmpty();
        assertThat(ada.notifications().values()).singleElement().isInstanceOf(Notification.Failed.class);
    }

    @Test
    void every_email_about_a_payment_has_the_reference_and_locale_of_its_order() {
        var reason = CancellationReason.BY_STAFF;
        receive(new PaymentStep.PaymentSettling(PAYMENT, ORDER, ADA, TEN, START, "A-1", "de"), 1);
        receive(new OrderEvent.OrderCancelled(ORDER, ADA, TEN, reason, true, "A-1", "de", null), 4);
        receive(SUCCEEDED, 2);
        receive(FAILED, 3);

        assertThat(sent).hasSize(4).map(it -> it.notice().details()).containsOnly(Details.of("A-1", "de"));
    }

    @Test
    void the_email_about_a_refund_has_neither_the_lines_nor_the_address_of_the_confirmation() {
        receive(Fixtures.receipt("de", List.of(Fixtures.goods("TEA", "Tea", 1, "EUR 10", "0.07"))), 3);
        receive(SUCCEEDED, 2);

        assertThat(sent.getLast().notice().details()).isEqualTo(Details.of(Fixtures.REFERENCE, "de"));
    }

    @Test
    void a_copy_shows_the_address_of_a_parcel_but_not_one_that_may_have_been_corrected() {
        receive(Fixtures.receipt("de", List.of(Fixtures.goods("TEA", "Tea", 1, "EUR 10", "0.07"))), 3);
        receive(Fixtures.shipped(new Tracking("DHL", "1Z", null)), 5);

        for (Notify original : List.copyOf(sent)) {
            decide(original.alreadySent());
            decide(new NotificationInput.SendAgain(
                    ORDER, ADA, original.notice().topic().copy(1), null));
        }

        assertThat(sent)
                .map(it -> it.notice().details().addressId())
                .containsExactly(Fixtures.ADDRESS_ID, Fixtures.ADDRESS_ID, null, Fixtures.ADDRESS_ID);
        assertThat(sent.get(2).notice().lines())
                .isEqualTo(sent.getFirst().notice().lines());
    }

    private void receive(Object event, long sequence) {
        decide(decider.toInput(event, sequence));
    }

    private void decide(NotificationInput input) {
        var decided = (Decided<Recipient, Notify>) decider.decide(ada, input, now);
        ada = decided.state();
        sent.addAll(decided.effects());
    }

    private List<Kind> kinds() {
        return sent.stream().map(it -> it.notice().topic().kind()).toList();
    }
}
