package dev.warren.system.check;

import static dev.warren.system.check.Invariant.I13;
import static dev.warren.system.check.Invariant.I17;
import static dev.warren.system.check.Invariant.I18;
import static dev.warren.system.check.Invariant.I2;
import static dev.warren.system.check.Invariant.I21;
import static dev.warren.system.check.Invariant.I22;
import static dev.warren.system.check.Invariant.I4;
import static dev.warren.system.check.Tampered.change;
import static dev.warren.system.check.Tampered.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Traffic.Event;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The rules about addresses, shipments and returns, on an order for four mugs at 5 euros each. */
class AmendmentChecksTest {

    private static final String ADDRESS_CHANGED = "order.address-changed.v1";

    private final Tampered run = Tampered.of(SmallRun.evidence());
    private final AmendedOrder mugs = new AmendedOrder(run);

    @Test
    void an_order_with_every_kind_of_step_breaks_no_invariant() {
        run.publish(ADDRESS_CHANGED, mugs.order, null, null);
        run.publish(ADDRESS_CHANGED, mugs.order, null, null);
        mugs.ship(1, 3, 1);
        mugs.correct(1);
        mugs.cancelUnits(1, 2, 1);
        mugs.ship(2, 0, 3);
        mugs.fulfill(3);
        mugs.takeBack(3, 0, 3);

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_fulfillment_without_a_shipment_ships_the_rest() {
        mugs.ship(1, 3, 1);
        mugs.fulfill(4);
        mugs.takeBack(4, 0, 4);

        assertThat(violations()).isEmpty();
    }

    @Test
    void more_units_than_are_open_cannot_be_shipped() {
        mugs.cancelUnits(2, 2, 0);
        mugs.ship(3, 0, 3);

        assertThat(Checker.check(run.evidence()))
                .singleElement()
                .asString()
                .matches("I21 units of line 1 in order.shipped .*: expected at most the 2 that were open but was 3");
    }

    @Test
    void the_last_unit_must_fulfill_the_order() {
        mugs.ship(4, 0, 4);

        assertThat(violations()).containsExactly(I21);
    }

    @Test
    void an_event_must_report_the_counted_units() {
        mugs.ship(1, 3, 0);

        assertThat(violations()).containsExactly(I21);
    }

    @Test
    void other_units_need_a_higher_revision() {
        mugs.ship(1, 3, 1);
        Event second = mugs.ship(1, 2, 2);
        var stock = with(second.contents().stock(), "revision", 1);
        change(run.events, second::equals, it -> with(it, "contents", with(it.contents(), "stock", stock)));

        assertThat(violations()).containsExactly(I21);
    }

    @Test
    void a_shipment_ends_the_changes_of_the_address() {
        mugs.ship(1, 3, 1);
        run.publish(ADDRESS_CHANGED, mugs.order, null, null);

        assertThat(violations()).containsExactly(I21);
    }

    @Test
    void only_an_existing_shipment_can_be_corrected() {
        mugs.ship(1, 3, 1);
        mugs.correct(2);

        assertThat(violations()).containsExactly(I21);
    }

    @Test
    void a_cancelled_order_gets_no_new_address() {
        run.publish(ADDRESS_CHANGED, Tampered.cancelled(run), null, null);

        assertThat(violations()).containsExactly(I4);
    }

    @Test
    void a_customer_cannot_cancel_after_a_shipment() {
        mugs.ship(1, 3, 1);
        run.publish("order.cancelled.v1", mugs.order, mugs.order.total(), "BY_CUSTOMER");

        assertThat(violations()).contains(I17);
    }

    @Test
    void an_accepted_shipment_must_have_its_event() {
        Call.Ok accepted = new Call.Ok(SmallRun.START, mugs.order.id(), "CONFIRMED", true);
        run.calls.add(Tampered.call("clerk", new Call.Ship(mugs.order.id(), "key"), accepted));

        assertThat(violations()).containsExactly(I2);
    }

    @Test
    void a_second_shipment_must_not_leave_during_a_dispute() {
        mugs.ship(1, 3, 1);
        run.publish("payment.disputed.v1", mugs.order, mugs.order.total(), null);
        mugs.ship(3, 0, 4);
        mugs.fulfill(4);

        assertThat(violations()).containsExactly(I18);
    }

    @Test
    void a_gift_may_ship_after_the_paid_units_were_cancelled_and_refunded() {
        mugs.lines(new Contents.Line("MUG", false, 4, 2000), new Contents.Line("GIFT", false, 1, 0));
        mugs.cancelUnits(4, 1, 0);
        mugs.fulfill(0);
        assertThat(violations()).doesNotContain(I18);

        mugs.lines(new Contents.Line("MUG", false, 4, 1999), new Contents.Line("GIFT", false, 1, 1));
        assertThat(violations()).contains(I18);
    }

    @Test
    void cancelling_the_last_open_units_may_fulfill_a_disputed_order() {
        mugs.ship(1, 3, 1);
        run.publish("payment.disputed.v1", mugs.order, mugs.order.total(), null);
        mugs.payment(it -> with(with(it, "status", "DISPUTED"), "returned", 0L));
        mugs.publishReturn(new Contents.Units(1, 3, false, 1500), 0, 1);
        mugs.fulfill(1);

        assertThat(violations()).isEmpty();
    }

    @Test
    void the_email_of_a_shipment_is_skipped_only_after_a_correction() {
        mugs.ship(1, 3, 1);
        var sent = run.notifications.removeLast();
        run.notifications.add(
                new Ledger.Notification(sent.id(), sent.orderId(), sent.userId(), sent.template(), "SKIPPED", null));
        assertThat(violations()).containsExactly(I13);

        mugs.correct(1);
        assertThat(violations()).isEmpty();
    }

    @Test
    void only_a_shipment_has_the_email_of_one() {
        Event shipped = mugs.ship(1, 3, 1);
        run.notify(mugs.order, "ORDER_SHIPPED#" + (shipped.sequence() * 16 + 1));
        assertThat(violations()).as("with a copy").isEmpty();

        run.notify(mugs.order, "ORDER_SHIPPED#16");
        assertThat(violations()).containsExactly(I13);
    }

    @Test
    void a_unit_is_worth_what_it_was_paid() {
        mugs.publishReturn(new Contents.Units(1, 1, false, 501), 3, 0);
        mugs.refund("return-1-1", 501);

        assertThat(violations()).containsExactly(I22);
    }

    @Test
    void all_units_are_worth_the_total_with_its_added_tax() {
        mugs.lines(new Contents.Line("MUG", false, 4, 1837), new Contents.Line(null, true, 1, 163));
        mugs.fulfill(4);
        Event returned = mugs.takeBack(4, 0, 4);
        assertThat(violations()).isEmpty();

        var withoutTax = List.of(new Contents.Units(1, 4, true, 1837));
        change(run.events, returned::equals, it -> with(it, "contents", with(it.contents(), "units", withoutTax)));
        assertThat(Checker.check(run.evidence()))
                .anyMatch(it -> it.invariant() == I22 && it.what().startsWith("amount of all units"));
    }

    @Test
    void the_refund_of_a_return_is_what_its_units_are_worth_unless_its_request_names_less() {
        Event returned = mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        change(run.events, returned::equals, it -> with(it, "contents", with(it.contents(), "refund", 499L)));
        mugs.refund("return-1-1", 499);
        assertThat(violations()).containsExactly(I22);

        var named = new Call.Return(mugs.order.id(), "return-1", true);
        change(run.calls, it -> it.request() instanceof Call.Return, it -> with(it, "request", named));
        assertThat(violations()).isEmpty();

        change(
                run.events,
                it -> it.kind().equals(returned.kind()),
                it -> with(it, "contents", with(it.contents(), "refund", 501L)));
        mugs.refund("return-1-2", 2);
        assertThat(violations()).containsExactly(I22);
    }

    @Test
    void a_return_may_be_refunded_in_parts_but_not_twice() {
        mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        mugs.refund("return-1-1", 200);
        mugs.refund("return-1-2", 300);
        assertThat(violations()).isEmpty();

        mugs.refund("return-1-3", 500);
        assertThat(violations()).containsExactly(I22);
    }

    @Test
    void a_return_gets_only_what_a_refund_by_amount_has_left() {
        mugs.refund("by-amount", 1900);
        mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        mugs.refund("return-1-1", 100);
        mugs.payment(it -> with(it, "status", "REFUNDED"));

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_return_needs_no_refund_for_what_was_charged_back() {
        mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        assertThat(violations()).contains(I22);

        run.publish("payment.dispute-closed.v1", mugs.order, new Amount(500, "EUR"), "LOST");
        assertThat(violations()).doesNotContain(I22);
    }

    @Test
    void a_return_needs_no_refund_while_it_is_left_to_an_operator() {
        mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        mugs.payment(it -> with(it, "isLeftToOperator", true));

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_refund_for_an_unknown_return_is_reported_unless_it_was_adopted_from_a_lost_order() {
        mugs.refund("return-1-1", 500);
        assertThat(violations()).containsExactly(I22);

        mugs.payment(it -> with(it, "refunds", Map.of("refund-" + UUID.randomUUID() + "-return-1-1", 500L)));
        assertThat(violations()).isEmpty();

        mugs.publishReturn(new Contents.Units(1, 1, false, 500), 3, 0);
        assertThat(violations()).isEmpty();
    }

    @Test
    void the_units_of_an_order_whose_confirmation_has_no_items_are_not_counted() {
        mugs.lines();
        mugs.ship(1, 3, 1);
        mugs.takeBack(1, 3, 1);

        assertThat(violations()).isEmpty();
    }

    private List<Invariant> violations() {
        return Checker.check(run.evidence()).stream().map(Violation::invariant).toList();
    }
}
