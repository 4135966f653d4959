package dev.warren.system.check.collect;

import static dev.warren.system.check.Invariant.I10;
import static dev.warren.system.check.Invariant.I13;
import static dev.warren.system.check.Invariant.I3;
import static dev.warren.system.check.Invariant.I4;
import static dev.warren.system.check.Invariant.I5;
import static dev.warren.system.check.Invariant.I6;
import static dev.warren.system.check.Invariant.I7;
import static dev.warren.system.check.Tampered.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.check.Invariant;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.SmallRun;
import dev.warren.system.check.Tampered;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.collect.Coverage.Activity;
import dev.warren.system.check.collect.Coverage.History;
import dev.warren.system.check.collect.Coverage.Inbox;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of a running shop reports nothing beyond its evidence, and everything within it. */
class CoverageTest {

    private final Tampered run = Tampered.of(SmallRun.evidence());
    private final UUID confirmed = run.orders.get(0).id();
    private final UUID refunded = run.orders.get(1).id();
    private final UUID refused = run.orders.get(2).id();
    private final Map<String, Inbox> inboxes = new HashMap<>();
    private Instant restoredAt = Instant.MIN;
    private Instant timelinesSince = Instant.MIN;
    private Activity activity = Activity.NONE;
    private Optional<Instant> droppedUntil = Optional.empty();
    private boolean hasLedger = true;
    private Shares.Outcome outcome;

    @Test
    void a_shop_with_its_whole_journal_is_checked_completely() {
        assertThat(violated()).isEmpty();
        assertThat(outcome.unchecked()).singleElement().asString().contains("test run");
    }

    /** The journal is empty, or begins in the middle of an order, or before a new order of the old user. */
    @ParameterizedTest
    @ValueSource(ints = {12, 22, 42, 62, 200})
    void a_new_broker_is_no_violation_with_or_without_a_restore(int second) {
        run.events.removeIf(it -> it.at().isBefore(at(second)));
        assertThat(violated()).isEmpty();

        restoredAt = at(second);
        assertThat(violated()).isEmpty();
        assertThat(outcome.unchecked()).anyMatch(it -> it.startsWith("the events of orders"));
    }

    @Test
    void the_databases_are_compared_without_any_event() {
        run.events.clear();
        restoredAt = at(200);
        run.notifications.removeFirst();
        run.reservations.removeFirst();
        run.ledger.removeFirst();

        assertThat(violated()).containsOnly(I5, I6, I7, I13);
    }

    @Test
    void an_order_that_began_after_the_journal_is_compared_with_its_events() {
        run.events.removeIf(it -> it.at().isBefore(at(12)));
        run.timelines.removeIf(it -> it.orderId().equals(refused));

        assertThat(violated()).containsOnly(I4);
    }

    @Test
    void an_outcome_that_is_published_again_does_not_date_the_journal() {
        run.events.removeIf(it -> !it.kind().equals("order.confirmed"));
        run.events.add(run.events.getFirst());

        assertThat(violated()).isEmpty();
    }

    @Test
    void a_journal_that_survived_a_restore_names_the_lost_orders_and_may_repeat_steps() {
        run.orders.removeIf(it -> it.id().equals(refunded));
        run.reservations.removeIf(it -> it.orderId().equals(refunded));
        run.payments.removeIf(it -> it.orderId().equals(refunded));
        List<Event> undone = run.events.stream()
                .filter(it -> confirmed.equals(it.order()))
                .map(it -> with(it, "id", UUID.randomUUID()))
                .toList();
        run.events.addAll(undone);
        assertThat(violated()).contains(I3, I4, I5, I10);

        restoredAt = at(79);
        assertThat(violated()).isEmpty();
        assertThat(outcome.lost()).containsExactly(refunded);

        run.timelines.removeIf(it -> it.orderId().equals(refused));
        assertThat(violated()).as("an order from after the restore").containsOnly(I4);
    }

    @Test
    void a_payment_that_outlived_its_order_is_a_violation_after_a_restore_too() {
        run.orders.removeFirst();
        restoredAt = at(200);

        assertThat(violated()).containsOnly(I5, I7);
    }

    @Test
    void dropped_events_and_expired_rows_are_no_violation() {
        droppedUntil = Optional.of(at(50));
        assertThat(violated()).isEmpty();

        droppedUntil = Optional.empty();
        run.timelines.removeIf(it -> it.orderId().equals(confirmed));
        run.events.stream()
                .filter(it -> it.at().isBefore(at(40)))
                .forEach(it -> run.inboxes.get("user-service").remove(it.id()));
        assertThat(violated()).containsOnly(I4, I10);

        timelinesSince = at(30);
        inboxes.put("user-service", new Inbox(at(40), Map.of()));
        assertThat(violated()).isEmpty();
    }

    @Test
    void the_payments_of_an_added_provider_are_compared_with_their_orders_alone() {
        run.ledger.clear();
        hasLedger = false;
        assertThat(violated()).isEmpty();
        assertThat(outcome.unchecked()).contains("an added provider's records of payments (2)");

        run.payments.replaceAll(it -> it.status().equals("REFUNDED") ? with(it, "status", "CAPTURED") : it);
        assertThat(violated()).contains(I5);
    }

    @Test
    void a_listener_must_have_handled_only_the_events_since_its_first_start() {
        run.hears.put("points", Set.of("payment.captured.v1"));
        run.inboxes.put("points", new HashSet<>());
        inboxes.put("points", new Inbox(Instant.MIN, Map.of("payment.captured.v1", at(200))));
        assertThat(violated()).isEmpty();

        inboxes.put("points", new Inbox(Instant.MIN, Map.of("payment.captured.v1", at(40))));
        assertThat(violated()).containsExactly(I10);
    }

    @Test
    void the_inbox_keeps_the_entries_of_a_removed_listener() {
        run.hears.put("user-service", Set.of("order.placed.v2", "order.cancelled.v1"));
        inboxes.put("user-service", new Inbox(Instant.MIN, Map.of("order.confirmed.v1", at(0))));

        assertThat(violated()).isEmpty();
    }

    @Test
    void work_in_progress_is_left_out_and_stuck_work_is_not() {
        run.orders.replaceAll(it -> it.id().equals(refused) ? with(it, "outstanding", "RELEASE") : it);
        run.events.stream()
                .filter(it -> it.at().equals(at(100)))
                .forEach(it -> run.inboxes.get("order-service").remove(it.id()));

        activity = new Activity(at(90), false, Set.of());
        assertThat(violated()).isEmpty();
        assertThat(outcome.unchecked()).contains("orders that changed during the check (1)");

        activity = new Activity(at(200), false, Set.of());
        assertThat(violated()).containsOnly(I3, I10);

        activity = new Activity(at(200), false, Set.of(refused));
        assertThat(violated()).containsOnly(I10);
    }

    private List<Invariant> violated() {
        var archive = new HeldArchive(run.evidence(), droppedUntil) {
            @Override
            public boolean hasLedgerOf(Payment payment) {
                return hasLedger;
            }
        };
        var found = new ArrayList<Invariant>();
        Set<UUID> oldest = Set.of(confirmed, run.accounts.getFirst().userId());
        var coverage = new Coverage(activity, new History(restoredAt, timelinesSince, oldest), inboxes);
        try (var shares = new Shares(archive, archive.rest(), coverage, 1, it -> found.add(it.invariant()))) {
            outcome = shares.check();
        }
        return found;
    }

    private static Instant at(int second) {
        return SmallRun.START.plusSeconds(second);
    }
}
