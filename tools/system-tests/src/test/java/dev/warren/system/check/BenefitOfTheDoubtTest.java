package dev.warren.system.check;

import static dev.warren.system.check.Tampered.change;
import static dev.warren.system.check.Tampered.first;
import static dev.warren.system.check.Tampered.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import dev.warren.system.check.Traffic.Poison;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What looks wrong and is not: the checker cries only when something is broken. */
class BenefitOfTheDoubtTest {

    private final Tampered run = Tampered.of(SmallRun.evidence());
    private final Ledger.Order refused = first(run.orders, it -> "INSUFFICIENT_CREDIT".equals(it.reason()));
    private final Event limit = first(run.events, event -> event.type().equals("user.credit-limit-changed.v1"));
    private final Event grant = first(run.events, event -> event.type().equals("user.credit-reserved.v1"));

    @Test
    void a_limit_that_was_lowered_after_the_grant_does_not_forbid_it() {
        lowerTheLimit(run.events.getLast().at());
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    @Test
    void a_limit_that_was_lowered_before_the_grant_forbids_it() {
        run.events.removeIf(event -> event == limit);
        run.events.add(1, with(limit, "amount", new Amount(1, "EUR")));
        assertThat(Checker.check(run.evidence()))
                .extracting(Violation::invariant)
                .containsOnly(Invariant.I7);
    }

    @Test
    void a_limit_that_was_lowered_when_no_clock_can_tell_may_have_come_after_the_grant() {
        lowerTheLimit(grant.at().minusMillis(500));
        assertThat(Checker.check(run.evidence()))
                .extracting(Violation::which)
                .doesNotContain(grant.subject().toString());
    }

    @Test
    void an_unanswered_order_that_was_answered_when_asked_for_again_is_fine() {
        Call answered = run.calls.getFirst();
        run.calls.addFirst(with(answered, "outcome", new Call.Unknown("reset")));
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    @Test
    void an_order_without_a_key_may_come_of_an_unanswered_call() {
        var order = run.orders.getFirst();
        change(run.orders, it -> it == order, it -> with(it, "key", null));
        change(
                run.calls,
                call -> call.outcome() instanceof Call.Ok ok && ok.orderId().equals(order.id()),
                call -> with(
                        with(call, "request", new Call.Place(order.userId(), null, order.total())),
                        "outcome",
                        new Call.Unknown("reset")));
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    @Test
    void poison_that_had_no_id_is_known_by_where_it_is_parked() {
        run.poison.add(new Poison("user-service", null));
        run.parked.add(new Parked("user-service", UUID.randomUUID().toString(), "unreadable"));
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    @Test
    void a_mail_may_come_twice_for_every_time_that_it_was_accepted_and_not_recorded() {
        run.mails.add(run.mails.getFirst());
        run.mailWindows = 1;
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    private void lowerTheLimit(Instant at) {
        run.events.add(with(
                with(with(with(limit, "id", UUID.randomUUID()), "sequence", 3L), "at", at),
                "amount",
                new Amount(1, "EUR")));
        change(
                run.accounts,
                account -> account.userId().equals(limit.subject()),
                account -> with(account, "sequence", 3L));
    }

    @Test
    void a_cancellation_that_an_operator_has_resent_is_no_second_cancellation() {
        sayTheCancellationAgain();
        anOperatorResends(refused);
        assertThat(Checker.check(run.evidence())).isEmpty();
    }

    @Test
    void a_cancellation_that_nobody_has_resent_is_a_second_one() {
        sayTheCancellationAgain();
        assertThat(Checker.check(run.evidence()))
                .extracting(Violation::invariant)
                .containsOnly(Invariant.I3, Invariant.I4);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CANCELLED | order.placed.v2            | order.placed.v2            | true
            CANCELLED | order.payment-requested.v1 | order.payment-requested.v1 | true
            CANCELLED | order.cancelled.v1         | order.cancelled.v1         | true
            CANCELLED | order.payment-requested.v1 | order.cancelled.v1         | true
            CANCELLED | order.placed.v2            | order.payment-requested.v1 | false
            CONFIRMED | order.confirmed.v1         | order.confirmed.v1         | false
            CONFIRMED | order.payment-requested.v1 | order.confirmed.v1         | false
            """)
    void a_resend_excuses_only_what_it_would_repeat(String status, String type, String after, boolean isFine) {
        var order = first(run.orders, it -> it.status().equals(status));
        sayAgain(order, type, after);
        assertThat(Checker.check(run.evidence())).as("if nobody asked").isNotEmpty();

        assertThat(Checker.check(with(run.evidence(), "calls", Optional.empty()))
                        .isEmpty())
                .as("if the requests were not recorded")
                .isEqualTo(isFine);

        anOperatorResends(order);
        assertThat(Checker.check(run.evidence()).isEmpty()).isEqualTo(isFine);
    }

    @Test
    void no_resend_explains_a_cancellation_for_another_reason() {
        anOperatorResends(refused);
        Event again = sayTheCancellationAgain();
        change(run.events, again::equals, it -> with(it, "reason", "BY_CUSTOMER"));
        assertThat(Checker.check(run.evidence()))
                .extracting(Violation::invariant)
                .containsOnly(Invariant.I3, Invariant.I4);
    }

    private void anOperatorResends(Ledger.Order order) {
        run.calls.add(Tampered.call(
                "operator", new Call.Resend(order.id()), new Call.Ok(Instant.now(), order.id(), order.status(), true)));
    }

    private Event sayTheCancellationAgain() {
        return sayAgain(refused, "order.cancelled.v1", "order.cancelled.v1");
    }

    /** Under a new id and for no message's sake; what the order said later moves up by one. */
    private Event sayAgain(Ledger.Order order, String type, String after) {
        Event before = said(order, after);
        Event original = said(order, type);
        var again = new Event(
                UUID.randomUUID(),
                type,
                order.id(),
                before.sequence() + 1,
                before.at(),
                order.id(),
                null,
                original.amount(),
                original.reason());
        run.events.replaceAll(it ->
                it.subject().equals(order.id()) && it.type().startsWith("order.") && it.sequence() > before.sequence()
                        ? with(it, "sequence", it.sequence() + 1)
                        : it);
        run.events.add(again);
        run.timelines.add(
                run.timelines.indexOf(new Ledger.Line(order.id(), before.id(), true)) + 1,
                new Ledger.Line(order.id(), again.id(), true));
        run.inboxes.forEach((service, inbox) -> {
            if (run.hears.get(service).contains(type)) {
                inbox.add(again.id());
            }
        });
        change(run.orders, order::equals, it -> with(it, "sequence", it.sequence() + 1));
        return again;
    }

    private Event said(Ledger.Order order, String type) {
        return first(run.events, it -> it.type().equals(type) && it.subject().equals(order.id()));
    }
}
