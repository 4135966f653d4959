package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.RecoveryPeriod;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RecoveryWithOtherFeaturesIT {

    @Event(value = "stock.counted.v1", ordered = true)
    record Counted(String pallet) {}

    @Event("stock.reported.v1")
    record Reported(String pallet) {}

    @Event(value = "truck.left.v1", aliases = "com.acme.TruckLeft")
    record TruckLeft(String plate) {}

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    RecoveryWithOtherFeaturesIT() throws Exception {}

    @Test
    void a_service_gets_its_own_events_once_after_a_restore_also_if_they_were_due_before_its_first_start()
            throws Exception {
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .publishes(Counted.class, Reported.class)
                .on(Arrived.class, (it, transaction) -> transaction.publish(new Counted(it.pallet())))
                .on(Counted.class, (it, transaction) -> transaction.publish(new Reported(it.pallet())))
                .on(Reported.class, (it, transaction) -> Workshop.store(transaction, it.pallet()));
        Warren before = warehouse.start(stock.get());
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("chained"));
        before.transact(it -> before.publishAt(Instant.now().minus(Duration.ofDays(1)), it, new Reported("overdue")));
        warehouse.awaitDone(2);
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);

        Warren restored = warehouse.start(stock.get());
        Gap gap = awaitGap(restored, Cause.RESTORED);
        restored.recovery().recover(gap.id(), "alice");
        warehouse.awaitNoGap(restored);

        assertThat(warehouse.done()).containsExactlyInAnyOrder("chained", "overdue");
        assertThat(gap.unknown())
                .hasSize(2)
                .anyMatch(it -> it.contains("stock.reported.v1 itself"))
                .anyMatch(it -> it.endsWith("publishes them again: 2"));
        restored.recovery().suspect(Instant.EPOCH);
        assertThat(restored.recovery().gap().map(Gap::missing).orElse(0L)).isZero();
    }

    @Test
    void a_deleted_queue_concerns_only_its_own_handler_and_parks_its_redriven_dead_letter_again() throws Exception {
        var isFailing = new AtomicBoolean(true);
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .set("messaging.recovery.deliver-missed", false)
                .retries(Arrived.class, Retries.NONE)
                .handler("labels", Arrived.class, it -> it.nonTransactional((event, message) -> {}))
                .handler(
                        "shelves",
                        Arrived.class,
                        it -> it.concurrency(2).transactional((event, transaction) -> {
                            if (isFailing.get()) {
                                throw new IllegalStateException("no room");
                            }
                            Workshop.store(transaction, event.pallet());
                        }));
        Warren before = warehouse.start(stock.get());
        warehouse.publish(new Arrived("redriven"));
        before.awaitIdle(Await.LIMIT);
        warehouse.awaitExchanges(2);
        before.close();
        warehouse.execute(
                "insert into warren_pauses select 'stock', unnest('{labels,shelves}'::text[]), 'bob', null, now()");
        isFailing.set(false);
        Warren paused = warehouse.start(stock.get());
        UUID letter =
                UUID.fromString(warehouse.texts("select id from dead_letters").getFirst());
        paused.deadLetters().redrive(letter, false, "bob");
        warehouse.publish(new Arrived("queued"));
        await().until(() -> warehouse.texts("select id from outbox").isEmpty());
        paused.close();
        warehouse.add(new BrokerSetup(warehouse.vhost)).delete("queues", "stock.handler.shelves.events");

        Warren after = warehouse.start(stock.get());
        Gap gap = awaitGap(after, Cause.QUEUE_REPLACED);

        assertThat(gap.missingByHandler()).containsExactly(entry("stock/shelves", 1L));
        after.recovery().recover(gap.id(), "bob");
        after.deadLetters().redrive(Filter.PARKED, false, "bob");
        warehouse.execute("delete from warren_pauses");
        warehouse.awaitDone(2);
        warehouse.awaitNoGap(after);
        assertThat(warehouse.done()).containsExactlyInAnyOrder("redriven", "queued");
    }

    private WarrenBuilder reporting() {
        return warehouse
                .service()
                .publishes(Counted.class, Reported.class)
                .on(Counted.class, (it, transaction) -> transaction.publish(new Reported(it.pallet())))
                .on(Arrived.class, (it, transaction) -> transaction.publish(new Reported(it.pallet())))
                .on(Reported.class, (it, transaction) -> Workshop.store(transaction, it.pallet()));
    }

    @Test
    void own_events_come_once_if_the_restored_outbox_repeats_their_cause_or_the_release_adds_a_handler()
            throws Exception {
        Warren before = warehouse.start(reporting().publishes(Arrived.class));
        warehouse.awaitExchanges(1);
        before.transact(it -> before.publishAt(Instant.now().plusSeconds(2), it, new Arrived("pending")));
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("later"));
        warehouse.awaitDone(2);
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);

        Warren restored = warehouse.start(
                reporting().handler("added", Arrived.class, it -> it.transactional((event, transaction) -> {})));
        warehouse.awaitDone(1);
        restored.recovery().recover(awaitGap(restored, Cause.RESTORED).id(), "alice");
        warehouse.dismissDelivered(restored);
        assertThat(warehouse.done()).containsExactlyInAnyOrder("pending", "later");
    }

    @Test
    void the_own_event_of_a_dead_letter_that_is_parked_again_stays_away_also_in_a_later_gap() throws Exception {
        var isFailing = new AtomicBoolean(true);
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .publishes(Reported.class)
                .retries(Arrived.class, Retries.NONE)
                .on(Arrived.class, (it, transaction) -> {
                    if (isFailing.get()) {
                        throw new IllegalStateException("no room");
                    }
                    transaction.publish(new Reported(it.pallet()));
                })
                .on(Reported.class, (it, transaction) -> Workshop.store(transaction, it.pallet()));
        Warren before = warehouse.start(stock.get());
        warehouse.publish(new Arrived("parked"));
        before.awaitIdle(Await.LIMIT);
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        isFailing.set(false);
        before.deadLetters().redrive(Filter.PARKED, false, "bob");
        warehouse.awaitDone(1);
        before.close();
        backup.restore(warehouse.database);

        Warren restored = warehouse.start(stock.get());
        restored.recovery().recover(awaitGap(restored, Cause.RESTORED).id(), "bob");
        warehouse.awaitNoGap(restored);
        restored.deadLetters().redrive(Filter.PARKED, false, "bob");
        warehouse.awaitDone(1);
        restored.awaitIdle(Await.LIMIT);

        restored.recovery().suspect(Instant.EPOCH);
        assertThat(restored.recovery().gap().map(Gap::missing).orElse(0L)).isZero();
        assertThat(warehouse.done()).containsExactly("parked");
    }

    @Test
    void a_period_leaves_out_the_old_copy_of_an_own_event_also_after_the_dismissal() throws Exception {
        Warren before = warehouse.start(reporting());
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        before.close();
        warehouse.publish(new Arrived("a"));
        var onlyCause = new RecoveryPeriod(Instant.EPOCH, Instant.now());
        before = warehouse.start(reporting());
        warehouse.awaitDone(1);
        before.close();
        backup.restore(warehouse.database);
        Warren restored = warehouse.start(reporting());
        restored.recovery().dismiss(awaitGap(restored, Cause.RESTORED).id(), "alice");
        restored.recovery().recover(onlyCause, "alice");
        warehouse.awaitDone(1);

        var result = restored.recovery().recover(new RecoveryPeriod(Instant.EPOCH, Instant.now()), "alice");

        assertThat(result.deliveredByHandler()).isEmpty();
        warehouse.execute("delete from inbox where handled_at = (select max(handled_at) from inbox)");
        assertThat(restored.recovery()
                        .recover(new RecoveryPeriod(Instant.EPOCH, Instant.now()), "alice")
                        .deliveredByHandler())
                .as("the new copy, once it is lost")
                .containsExactly(entry("stock", 1L));
    }

    @Test
    void a_resumed_recovery_leaves_out_the_own_events_whose_cause_it_has_already_delivered() throws Exception {
        Warren before = warehouse.start(reporting());
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("at offset 0"));
        warehouse.awaitDone(1);
        warehouse.publish(new Arrived("rest"));
        warehouse.awaitDone(2);
        before.close();
        backup.restore(warehouse.database);
        Warren restored = warehouse.start(reporting());
        awaitGap(restored, Cause.RESTORED);

        warehouse.execute("update warren_markers set gap_offset = 0, gap_approved_by = 'alice'");

        warehouse.dismissDelivered(restored);
        assertThat(warehouse.done()).containsExactly("rest");
    }

    @Test
    void a_release_that_moves_a_handler_to_its_own_queue_recovers_the_deleted_one() throws Exception {
        Warren before = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(2);
        before.close();
        warehouse.publish(new Arrived("queued"));
        warehouse.add(new BrokerSetup(warehouse.vhost)).delete("queues", "stock.events");

        Warren after = warehouse.start(warehouse
                .service()
                .handler(
                        Arrived.class,
                        it -> it.concurrency(2)
                                .transactional((event, transaction) -> Workshop.store(transaction, event.pallet()))));

        warehouse.awaitDone(1);
        warehouse.dismissDelivered(after);
        assertThat(warehouse.done()).containsExactly("queued");
    }

    @Test
    void a_gap_names_aliases_and_a_recent_catch_up_as_unknown() throws Exception {
        Warren warren = warehouse.start(warehouse.stock().catchesUp().on(TruckLeft.class, (it, transaction) -> {}));
        await().until(() -> !warehouse.texts("select at from caught_up").isEmpty());

        warren.recovery().suspect(Instant.now());

        assertThat(warren.recovery().gap().orElseThrow().unknown())
                .anyMatch(it -> it.contains("an alias of truck.left.v1"))
                .anyMatch(it -> it.contains("repeat the catch-up"));
    }
}
