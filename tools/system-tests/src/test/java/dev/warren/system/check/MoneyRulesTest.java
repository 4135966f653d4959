package dev.warren.system.check;

import static dev.warren.system.check.Tampered.cents;
import static dev.warren.system.check.Tampered.change;
import static dev.warren.system.check.Tampered.first;
import static dev.warren.system.check.Tampered.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The edges of the rules about credit, shipping and reasons, and what earlier releases wrote instead. */
class MoneyRulesTest {

    private final Tampered run = Tampered.of(SmallRun.evidence());
    private final Order paid = Tampered.confirmed(run);
    private final Order cancelled = Tampered.cancelled(run);

    @Test
    void the_small_run_passes_as_that_of_one_release() {
        run.addFreeOrder();
        ofOneRelease();

        assertThat(violations()).isEmpty();
    }

    @Test
    void the_credit_of_a_paid_order_can_be_granted_again() {
        Tampered.event(run, "user.credit-limit-changed.v1", it -> with(it, "amount", cancelled.total()));
        assertThat(violations()).isEmpty();

        Tampered.event(run, "order.confirmed.v1", it -> with(it, "at", it.at().plusSeconds(25)));
        assertThat(violations()).containsExactly(Invariant.I7);
    }

    @Test
    void a_release_after_the_confirmation_frees_no_credit_a_second_time() {
        Event grant = first(run.events, it -> it.type().equals("user.credit-reserved.v1"));
        Event limit = first(run.events, it -> it.type().equals("user.credit-limit-changed.v1"));
        var events = List.of(
                with(limit, "amount", grant.amount()),
                grant,
                with(with(grant, "type", "order.confirmed.v1"), "at", grant.at().plusSeconds(10)),
                with(
                        with(grant, "type", "user.credit-released.v1"),
                        "at",
                        grant.at().plusSeconds(20)),
                with(
                        with(with(grant, "subject", cancelled.id()), "amount", cancelled.total()),
                        "at",
                        grant.at().plusSeconds(30)));

        assertThat(Checker.credit(paid.userId(), events.iterator(), Limits.DEFAULT))
                .extracting(Violation::which)
                .containsExactly(cancelled.id().toString());
    }

    @Test
    void a_fully_refunded_order_must_not_be_fulfilled_but_a_partly_refunded_one_may() {
        refund(paid.total().minor() - 1);
        Event fulfilled = run.publish("order.fulfilled.v1", paid, null, null);
        refund(1);
        assertThat(violations()).isEmpty();

        change(run.events, fulfilled::equals, it -> with(it, "at", it.at().plusSeconds(3600)));
        assertThat(violations()).containsExactly(Invariant.I18);
    }

    @Test
    void a_won_dispute_allows_the_fulfillment_and_a_lost_one_does_not() {
        run.publish("payment.disputed.v1", paid, paid.total(), null);
        Event closed = run.publish("payment.dispute-closed.v1", paid, paid.total(), "WON");
        run.publish("order.fulfilled.v1", paid, null, null);
        assertThat(violations()).isEmpty();

        change(run.events, closed::equals, it -> with(it, "reason", "LOST"));
        assertThat(violations()).containsExactly(Invariant.I18);
    }

    @Test
    void a_dispute_that_arrives_during_the_request_does_not_forbid_the_fulfillment() {
        Event disputed = run.publish("payment.disputed.v1", paid, paid.total(), null);
        run.publish("order.fulfilled.v1", paid, null, null);
        run.calls.add(new Call(0, "staff", disputed.at(), new Call.Fulfill(paid.id()), new Call.Unknown("reset")));

        assertThat(violations()).isEmpty();
    }

    @Test
    void an_earlier_release_may_have_fulfilled_a_disputed_order() {
        run.publish("payment.disputed.v1", paid, paid.total(), null);
        run.publish("order.fulfilled.v1", paid, null, null);
        change(run.orders, Tampered::isConfirmed, it -> with(it, "confirmedAt", null));

        assertThat(violations()).isEmpty();
    }

    @Test
    void a_lost_dispute_settles_a_cancelled_order_as_a_chargeback_and_only_an_earlier_release_calls_it_a_refund() {
        change(run.ledger, it -> it.kind().equals("REFUND"), it -> with(it, "reference", "du_1"));
        change(run.payments, it -> Tampered.isOf(it, cancelled), it -> with(it, "refundReference", "du_1"));
        assertThat(violations()).isEmpty();

        ofOneRelease();
        assertThat(violations()).containsExactly(Invariant.I19);

        run.hears.put("order-service", Set.of());
        run.inboxes.get("order-service").clear();
        run.timelines.removeIf(it -> !it.said());
        Tampered.event(run, "payment.refunded.v1", it -> with(it, "type", "payment.charged-back.v1"));
        assertThat(violations()).isEmpty();
    }

    @Test
    void only_a_bank_may_take_more_than_remains_of_a_cancelled_order() {
        long total = cancelled.total().minor();
        change(run.ledger, it -> it.kind().equals("REFUND"), it -> with(it, "amount", cents(-100)));
        var second = new Entry("second", "REFUND", cancelled.id(), "du_1", cents(-total), "cap-2", Instant.now());
        run.ledger.add(second);
        change(run.payments, it -> Tampered.isOf(it, cancelled), it -> with(it, "returned", total + 100));
        assertThat(violations()).doesNotContain(Invariant.I5);

        change(run.ledger, second::equals, it -> with(it, "reference", "re_2"));
        assertThat(violations()).contains(Invariant.I5);
    }

    @Test
    void only_an_earlier_release_gives_a_cancellation_by_staff_the_reason_of_the_customer() {
        change(run.events, Event::byStaff, it -> with(it, "reason", "BY_CUSTOMER"));
        assertThat(violations()).isEmpty();

        ofOneRelease();
        assertThat(violations()).contains(Invariant.I17);
    }

    @Test
    void only_an_earlier_release_confirms_a_free_order_with_a_type_of_its_own() {
        Order free = run.addFreeOrder();
        Event confirmed = first(run.events, it -> it.subject().equals(free.id()));
        change(run.events, confirmed::equals, it -> with(it, "type", "order.free-confirmed.v1"));
        run.inboxes.values().forEach(inbox -> inbox.remove(confirmed.id()));
        assertThat(violations()).isEmpty();

        ofOneRelease();
        assertThat(violations()).contains(Invariant.I4);
    }

    private void refund(long minor) {
        Event event = run.publish("payment.refund-succeeded.v1", paid, cents(minor), null);
        run.notify(paid, Mails.template(event));
        run.ledger.add(new Entry("key", "REFUND", paid.id(), "re_" + minor, cents(-minor), "cap-1", Instant.now()));
        change(
                run.payments,
                it -> Tampered.isOf(it, paid),
                it -> with(it, "returned", minor + (it.returned() == null ? 0 : it.returned())));
    }

    private void ofOneRelease() {
        run.limits = run.limits.ofOneRelease(Duration.ZERO);
    }

    private List<Invariant> violations() {
        return Checker.check(run.evidence()).stream().map(Violation::invariant).toList();
    }
}
