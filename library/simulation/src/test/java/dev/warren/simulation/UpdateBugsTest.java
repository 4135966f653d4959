package dev.warren.simulation;

import static dev.warren.simulation.ConstructBugsTest.assertFault;
import static dev.warren.simulation.Sales.AUCTION;
import static dev.warren.simulation.Sales.CHARGE;
import static dev.warren.simulation.Sales.REFUND;
import static dev.warren.simulation.Sales.SALE;
import static dev.warren.simulation.Sales.call;
import static dev.warren.simulation.Sales.charge;
import static dev.warren.simulation.Sales.deliver;
import static dev.warren.simulation.Sales.sale;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import dev.warren.simulation.Sales.Added;
import dev.warren.simulation.Sales.Bid;
import dev.warren.simulation.Sales.Closed;
import dev.warren.simulation.Sales.Deliver;
import dev.warren.simulation.Sales.Delivered;
import dev.warren.simulation.Sales.Payment;
import dev.warren.simulation.Sales.Repriced;
import dev.warren.simulation.Sales.Sale;
import dev.warren.simulation.Sales.Signed;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants bugs where updates and retries meet other constructs, each with a correct saga that must be accepted. */
@Tag("slow")
class UpdateBugsTest {

    private static Sale reprice(Sale sale, Repriced change) {
        return sale.costing(change.cents());
    }

    private static SagaDefinition<Sale> charging(Function<Sale, Object> request) {
        return sale().sleep("open", ofDays(1))
                .step(
                        "charge",
                        s -> s.call(CHARGE, request, (it, receipt) -> it)
                                .timeout(ofMinutes(1))
                                .compensate(REFUND, Sale::id))
                .step("deliver", Sales::deliver);
    }

    @Test
    void a_late_bid_is_found_without_a_sample() {
        var auction = charging(Sales::payment);

        assertFault(
                SagaVerifier.of(auction.updatesOn(Bid.class, Sale::bid), SALE),
                "cannot apply Bid",
                "what step charge has requested");
        assertThat(SagaVerifier.verify(auction.updatesOn(Bid.class, Sale::bid, "open"), SALE)
                        .toString())
                .doesNotContain("never changed");
    }

    @Test
    void a_made_up_update_differs_from_the_data_that_it_would_copy() {
        var saga = charging(Sales::payment).updatesOn(Repriced.class, UpdateBugsTest::reprice);

        assertFault(SagaVerifier.of(saga, SALE), "cannot apply Repriced", "new Repriced(\"s1\", 101L)");
        SagaVerifier.of(saga, SALE).accept("charge").verify();
        assertThat(SagaVerifier.of(saga, SALE)
                        .replies(new Repriced("s1", 100))
                        .verify()
                        .bounds())
                .contains("Repriced never changed the data with these samples.");
    }

    @Test
    void an_update_after_a_request_that_the_saga_cannot_compare() {
        assertFault(
                SagaVerifier.of(charging(it -> it).updatesOn(Repriced.class, UpdateBugsTest::reprice), SALE),
                "Repriced changes the data after step charge",
                "request only the values");
        var withoutEquals = charging(it -> new long[] {it.cents()});
        assertFault(
                SagaVerifier.of(withoutEquals.updatesOn(Repriced.class, UpdateBugsTest::reprice), SALE),
                "has requested [100], which would now be [101]");

        SagaVerifier.verify(withoutEquals.updatesOn(Signed.class, (it, signed) -> it.counting(1)), SALE);
        SagaVerifier.verify(
                charging(it -> it).updatesOn(Signed.class, (it, signed) -> it.counting(1), "deliver"), SALE);
    }

    @Test
    void an_update_that_makes_a_skipped_step_necessary() {
        var saga = sale().sleep("open", ofDays(1))
                .step("check", s -> charge(s).when(it -> it.cents() > 100))
                .step("deliver", Sales::deliver);

        assertFault(
                SagaVerifier.of(saga.updatesOn(Repriced.class, UpdateBugsTest::reprice), SALE),
                "the condition of step check, which was skipped");
        SagaVerifier.verify(saga.updatesOn(Repriced.class, UpdateBugsTest::reprice, "open"), SALE);
    }

    @Test
    void an_item_that_is_added_after_its_list_has_begun() {
        var saga = sale().sleep("open", ofDays(1))
                .<String>forEach(
                        "item",
                        Sale::items,
                        it -> it,
                        s -> s.call(REFUND, it -> it.item())
                                .timeout(ofMinutes(1))
                                .noCompensation())
                .step("deliver", Sales::deliver);

        assertFault(
                SagaVerifier.of(saga.updatesOn(Added.class, (it, added) -> it.adding(added.item(), 9)), SALE),
                "would not run for a new item");
        assertFault(
                SagaVerifier.of(
                        saga.updatesOn(Added.class, (it, added) -> it.adding(added.item(), 9), "deliver"), SALE),
                "would not run for a new item");
        SagaVerifier.verify(saga.updatesOn(Added.class, (it, added) -> it.adding(added.item(), 9), "open"), SALE);
    }

    @Test
    void an_update_for_a_later_step_that_adds_to_a_list_which_has_begun() {
        var saga = sale().<String>forEach(
                        "item",
                        Sale::items,
                        it -> it,
                        s -> s.call(REFUND, it -> it.item())
                                .timeout(ofMinutes(1))
                                .noCompensation())
                .step(
                        "tell",
                        s -> s.publish(Deliver.class, it -> new Deliver(it.id(), it.buyer()))
                                .noCompensation())
                .updatesOn(Added.class, (it, added) -> it.adding(added.item(), 9), "tell");

        assertFault(SagaVerifier.of(saga, SALE), "needs an operator: Saga sale cannot apply Added");
    }

    @Test
    void an_update_that_extends_a_loop_which_has_ended() {
        var saga = sale().repeat(
                        "rates",
                        it -> it.count() < 1,
                        body -> body.step(
                                "rate", s -> call(s, it -> it.counting(1)).noCompensation()))
                .step("deliver", Sales::deliver);

        assertFault(
                SagaVerifier.of(saga.updatesOn(Signed.class, (it, signed) -> it.counting(-1)), SALE),
                "the loop rates has ended");
        SagaVerifier.verify(saga.updatesOn(Signed.class, (it, signed) -> it.counting(-1), "rates"), SALE);
    }

    @Test
    void an_update_that_changes_the_key() {
        var saga = sale().sleep("open", ofDays(1))
                .updatesOn(Bid.class, (it, bid) -> new Sale(bid.bidder(), bid.sale(), bid.amount(), 0, List.of()));

        assertFault(SagaVerifier.of(saga, SALE), "changes the key in the data from s1 to bidder");
    }

    @Test
    void a_second_update_is_explored_on_request() {
        var saga = sale().sleep("open", ofDays(1)).updatesOn(Bid.class, (it, bid) -> it.costing(bid.amount()));
        var verifier = SagaVerifier.of(saga.updatesOn(Signed.class, (it, signed) -> it.counting(1)), SALE)
                .invariant("signed once", it -> it.data().count() < 2);

        verifier.verify();
        assertFault(verifier.updates(2), "signed once");
    }

    @Test
    void an_event_that_starts_and_updates() {
        var verifier = SagaVerifier.of(AUCTION, SALE).replies(new Bid("s1", "bob", 50), new Bid("s1", "eve", 70));

        verifier.verify();
        assertFault(
                verifier.atEnd(
                        "eve never outbids bob",
                        (it, done) ->
                                it.status() != SagaStatus.COMPLETED || it.data().cents() != 70),
                "is started by an update");
    }

    @Test
    void a_request_or_compensation_that_changes_between_its_attempts() {
        var clock = new AtomicLong();
        Function<Sale, Object> stamped = it -> new Payment(it.id(), it.buyer(), clock.incrementAndGet());

        assertFault(SagaVerifier.of(charging(stamped), SALE), "Step charge repeats the request", "under the same id");
        assertFault(
                SagaVerifier.of(sale().step("charge", s -> call(s, it -> it).compensate(REFUND, stamped)), SALE),
                "repeats the request",
                "is due for its retry");
        assertFault(
                SagaVerifier.of(
                        sale().step(
                                        "tell",
                                        s -> s.publish(
                                                        Closed.class,
                                                        it -> new Closed(it.id(), "", clock.incrementAndGet()))
                                                .completesOn(Delivered.class)
                                                .timeout(ofMinutes(1))
                                                .retries(Retries.times(1, ofSeconds(1)))
                                                .noCompensation()),
                        SALE),
                "Step tell repeats the request");
    }

    @Test
    void a_retry_keeps_its_content_beside_an_update_or_a_parallel_reply() {
        SagaVerifier.verify(
                sale().parallel(p -> p.step(
                                "discount", s -> call(s, it -> it.costing(90)).noCompensation())
                        .step("charge", Sales::charge)),
                SALE);
        SagaVerifier.of(
                        sale().repeat(
                                        "rates",
                                        it -> it.count() < 2,
                                        body -> body.step("charge", Sales::charge)
                                                .step(
                                                        "count",
                                                        s -> call(s, it -> it.counting(1))
                                                                .noCompensation()))
                                .updatesOn(Repriced.class, UpdateBugsTest::reprice),
                        SALE)
                .faultySteps(1)
                .verify();
    }

    @Test
    void items_that_are_retried_or_compensated_together_are_no_changed_requests() {
        var saga = sale().<String>forEach(
                        "item",
                        Sale::items,
                        it -> it,
                        s -> s.publish(
                                        Deliver.class,
                                        it -> new Deliver(it.data().id(), it.item()))
                                .completesOn(Delivered.class)
                                .timeout(ofMinutes(1))
                                .retries(Retries.times(1, ofSeconds(1)))
                                .compensate(
                                        Added.class, it -> new Added(it.data().id(), it.item())));

        SagaVerifier.verify(saga, SALE.adding("ink", 9));
    }

    @Test
    void the_search_runs_a_compensation_on_the_updates_that_leave_its_request_unchanged() {
        Function<Function<Sale, Object>, SagaVerifier<Sale>> refunding = refund -> SagaVerifier.of(
                        sale().step("charge", s -> call(s, it -> it).compensate(REFUND, refund))
                                .sleep("open", ofDays(1))
                                .updatesOn(Signed.class, (it, signed) -> it.counting(1), "open"),
                        SALE)
                .cancellation();

        refunding.apply(Sale::count).verify();
        assertFault(refunding.apply(it -> it.items().get(it.count())), "IndexOutOfBoundsException", "is updated");
    }

    @Test
    void a_notification_may_precede_an_update() {
        SagaVerifier.verify(
                sale().step(
                                "offer",
                                s -> s.publish(Closed.class, it -> new Closed(it.id(), it.buyer(), it.cents()))
                                        .noCompensation())
                        .step("deliver", s -> deliver(s))
                        .updatesOn(Repriced.class, UpdateBugsTest::reprice),
                SALE);
    }
}
