package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static dev.warren.Warehouse.pallets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.Warehouse.Moved;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Edit;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.Trips;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the procedures of docs/library/recovery.md for a database that has gone back in time. */
@Tag("slow")
class RecoveryIT {

    @Event("member.joined.v1")
    record Joined(UUID member, String name) {}

    @Event("member.left.v1")
    record Left(UUID member) {}

    @Event(value = "member.wrote.v1", journal = false)
    record Wrote(UUID member) {}

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    RecoveryIT() throws Exception {}

    @Test
    void a_restore_waits_for_an_operator_who_recovers_exactly_what_it_has_undone() throws Exception {
        var refused = new CopyOnWriteArraySet<>(Set.of("discarded", "parked"));
        var labels = new CopyOnWriteArrayList<String>();
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .retries(Arrived.class, Retries.NONE)
                .on(Arrived.class, (it, transaction) -> {
                    if (refused.contains(it.pallet())) {
                        throw new IllegalStateException("no room");
                    }
                    Workshop.store(transaction, it.pallet());
                })
                .handler(
                        "labels",
                        Arrived.class,
                        it -> it.nonTransactional((event, message) -> labels.add(event.pallet())));
        var meters = new SimpleMeterRegistry();
        Warren before = warehouse.start(stock.get());
        warehouse.publish(new Arrived("kept"), new Arrived("discarded"), new Arrived("parked"));
        before.awaitIdle(Await.LIMIT);
        UUID letter = UUID.fromString(warehouse
                .texts("select id from dead_letters where convert_from(body, 'UTF8') ~ 'discarded'")
                .getFirst());
        var otherId = Optional.of(UUID.randomUUID().toString());
        before.deadLetters()
                .edit(
                        letter,
                        new Edit(1, Optional.empty(), otherId, Optional.empty(), Optional.empty(), Map.of()),
                        "bob");
        before.deadLetters().discard(letter, "a test order", "bob");
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(pallets("undone", 3));
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);
        refused.clear();
        labels.clear();

        assertThat(stock.get().check()).anyMatch(it -> it.startsWith("RESTORED: "));
        Warren restored = warehouse.start(stock.get().meterRegistry(meters));
        Warren second = warehouse.start(stock.get());
        Gap gap = awaitGap(second, Cause.RESTORED);
        warehouse.awaitExchanges(6);

        assertThat(gap.missingByHandler()).containsExactly(entry("stock", 3L), entry("stock/labels", 3L));
        assertThat(gap.first()).isBeforeOrEqualTo(gap.last());
        assertThat(gap.unknown()).isEmpty();
        await().until(() -> meters.get("warren.recovery.missing").gauge().value() == 6);
        assertThat(meters.get("warren.recovery.gap").gauge().value()).isOne();
        refused.add("undone1");
        assertThat(restored.recovery().forecast())
                .extracting(
                        Forecast::handled, Forecast::skipped, it -> it.failing().size())
                .containsExactly(2L, 3L, 1);
        refused.clear();
        assertThat(restored.recovery().recover(UUID.randomUUID(), "alice")).isFalse();
        assertThat(warehouse.done()).containsExactly("kept");

        assertThat(restored.recovery().recover(gap.id(), "alice")).isTrue();
        second.recovery().recover(gap.id(), "alice");

        warehouse.awaitNoGap(restored);
        warehouse.awaitNoGap(second);
        assertThat(warehouse.done()).containsExactlyInAnyOrder("kept", "undone0", "undone1", "undone2");
        assertThat(labels).containsExactlyInAnyOrder("undone0", "undone1", "undone2");
        assertThat(warehouse.texts("select action || ' ' || actor from warren_console_audit"))
                .contains("RECOVERED alice");
        assertThat(stock.get().check()).noneMatch(it -> it.startsWith("RESTORED"));
    }

    @Test
    void a_fail_over_that_leaves_the_markers_equal_recovers_ordered_events_and_sagas_only_after_an_approval()
            throws Exception {
        var trip = new Trips.Trip(UUID.randomUUID(), 100, null);
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .on(Moved.class, (it, transaction) -> Workshop.store(transaction, "shelf " + it.shelf()))
                .saga(Trips.TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY))
                .effect(Trips.CHARGE, (it, key) -> {})
                .effect(Trips.REFUND, (it, key) -> {});
        Warren before = warehouse.start(stock.get());
        before.transact(it -> before.startSaga(it, Trips.TRIP, trip));
        warehouse.publish(new Moved("a", 1));
        before.awaitIdle(Await.LIMIT);
        warehouse.awaitExchanges(1);
        var standby = TableBackup.of(warehouse.database).withoutMarkers();
        warehouse.publish(new Moved("a", 2), new Moved("a", 3), new Trips.RoomReserved(trip.id(), "7"));
        before.awaitIdle(Await.LIMIT);
        before.close();
        standby.restore(warehouse.database);
        warehouse.publish(new Moved("a", 4));

        Warren promoted = warehouse.start(stock.get());

        Gap gap = awaitGap(promoted, Cause.DATABASE_RESTARTED);
        warehouse.awaitExchanges(3);
        assertThat(warehouse.done()).containsExactly("shelf 1");
        assertThat(promoted.health()).doesNotContainKey("gap");
        promoted.recovery().recover(gap.id(), "alice");
        warehouse.awaitDone(4);
        warehouse.dismissDelivered(promoted);
        assertThat(warehouse.done()).containsExactly("shelf 1", "shelf 2", "shelf 3", "shelf 4");
        assertThat(promoted.sagas().find("trip", trip.id()).orElseThrow().step())
                .isEqualTo("flight");
    }

    @Test
    void a_recovery_does_not_bring_back_an_erased_person_and_names_what_it_cannot_know() throws Exception {
        Supplier<WarrenBuilder> members = () -> warehouse
                .service()
                .on(Joined.class, (it, transaction) -> Workshop.store(transaction, it.name()))
                .on(Left.class, (it, transaction) -> {})
                .on(Wrote.class, (it, transaction) -> {})
                .erasesSubjectOn(Left.class);
        Warren before =
                warehouse.start(members.get().handler("old", Arrived.class, it -> it.transactional((a, t) -> {})));
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        UUID erased = UUID.randomUUID();
        warehouse.publish(
                new Joined(erased, "Ada"), new Joined(UUID.randomUUID(), "Grace"), new Left(erased), new Arrived("a"));
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);

        // The backup is so recent that the instance in it would count as running.
        warehouse.execute("update warren_instances set is_stopped = true");
        Warren restored = warehouse.start(members.get()
                .handler(
                        "renamed",
                        Arrived.class,
                        it -> it.transactional((a, transaction) -> Workshop.store(transaction, "too early"))));
        Gap gap = awaitGap(restored, Cause.RESTORED);

        assertThat(gap.missingByHandler()).containsExactly(entry("stock", 2L));
        assertThat(gap.unknown())
                .anyMatch(it -> it.contains("does not keep member.wrote.v1"))
                .anyMatch(it -> it.contains("lacks the handler stock/old"))
                .anyMatch(it -> it.endsWith("erased persons: 1"));
        restored.recovery().recover(gap.id(), "alice");
        warehouse.dismissDelivered(restored);
        assertThat(warehouse.done()).containsExactly("Grace");
        assertThat(warehouse.texts("select subject::text from erased_subjects")).containsExactly(erased.toString());
    }

    @Test
    void dismissed_events_stay_away_when_a_queue_is_deleted_later_and_the_others_are_delivered() throws Exception {
        Warren before = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(1);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(pallets("dismissed", 2));
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);
        Warren restored = warehouse.start(warehouse.stock());
        assertThat(restored.recovery()
                        .dismiss(awaitGap(restored, Cause.RESTORED).id(), "bob"))
                .isTrue();
        warehouse.awaitNoGap(restored);
        restored.close();

        // An administrator creates the queue again, and the service has only the permissions of the definitions.
        var broker = warehouse.add(new BrokerSetup(warehouse.vhost));
        String definitions = warehouse.stock().definitions(warehouse.vhost.name());
        warehouse.publish(new Arrived("queued"));
        broker.delete("queues", "stock.events");
        warehouse.publish(new Arrived("unrouted"));
        broker.importDefinitions(definitions);
        var administered = warehouse.stock().broker(broker.grant(definitions)).set("messaging.topology.declare", false);
        assertThat(administered.check()).anyMatch(it -> it.startsWith("QUEUE_REPLACED: "));
        Warren repaired = warehouse.start(administered);

        warehouse.awaitDone(2);
        warehouse.dismissDelivered(repaired);
        assertThat(warehouse.done()).containsExactly("queued", "unrouted");
    }

    @Test
    void a_restore_is_not_repeated_automatically_because_its_operator_has_also_purged_the_queues() throws Exception {
        Warren before = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(2);
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("undone"));
        before.awaitIdle(Await.LIMIT);
        before.close();
        backup.restore(warehouse.database);
        warehouse.add(new BrokerSetup(warehouse.vhost)).channel().queuePurge("registry.stock.marker");

        Warren restored = warehouse.start(warehouse.stock());

        assertThat(awaitGap(restored, Cause.MARKER_LOST).missing()).isOne();
        warehouse.awaitExchanges(5);
        assertThat(warehouse.done()).isEmpty();
        warehouse.execute("update warren_markers set ignored_until = now()");
        warehouse.awaitNoGap(restored);
        assertThat(warehouse.done()).isEmpty();
    }

    @Test
    void production_gets_back_what_a_disposable_copy_of_its_database_has_taken() throws Exception {
        Warren production = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(1);
        var staging = warehouse.newDatabase();
        TableBackup.of(warehouse.database).restore(staging);

        Warren copy = warehouse.start(warehouse.stock().database(staging));
        warehouse.publish(pallets("shared", 10));

        awaitGap(copy, Cause.SHARED_QUEUE);
        awaitGap(production, Cause.SHARED_QUEUE);
        copy.close();
        warehouse.awaitExchanges(2);
        production.awaitIdle(Await.LIMIT);
        Gap gap = production.recovery().gap().orElseThrow();
        assertThat(gap.missing()).isPositive().isEqualTo(10 - warehouse.done().size());
        production.recovery().recover(gap.id(), "alice");
        warehouse.awaitNoGap(production);
        assertThat(warehouse.done()).hasSize(10).doesNotHaveDuplicates();
    }

    @Test
    void a_planned_move_of_the_database_raises_no_alarm_although_events_wait_in_queues_and_for_retries()
            throws Exception {
        var isFailing = new AtomicBoolean(true);
        Function<DataSource, WarrenBuilder> stock = database -> warehouse
                .stock()
                .database(database)
                // An instance that holds a delivery for 1.5 intervals makes the other one report it as lost.
                .set("messaging.recovery.interval", Duration.ofSeconds(2))
                .handler("later", Arrived.class, it -> it.transactional((event, transaction) -> {}))
                .retries(Moved.class, Retries.times(1_000, Duration.ofSeconds(1)))
                .on(Moved.class, (it, transaction) -> {
                    if (isFailing.get()) {
                        throw new IllegalStateException("not now");
                    }
                });
        var old = warehouse.newDatabase();
        Warren before = warehouse.start(stock.apply(old));
        await().until(() -> !Sql.select(old, "select from warren_markers where confirmed is not null", row -> true)
                .isEmpty());
        before.close();
        Sql.transact(
                old, it -> Sql.update(it, "insert into warren_pauses values ('stock', 'later', 'alice', null, now())"));
        warehouse.publish(new Arrived("a"), new Arrived("b"), new Moved("a", 1));
        TableBackup.of(old).restore(warehouse.database);

        assertThat(stock.apply(warehouse.database).check()).allMatch(it -> it.startsWith("NOT_CHECKED"));
        Warren moved = warehouse.start(stock.apply(warehouse.database));
        Warren second = warehouse.start(stock.apply(warehouse.database));
        warehouse.awaitExchanges(14);

        assertThat(warehouse.texts("select gap_id is not null from warren_markers"))
                .containsExactly("t");
        isFailing.set(false);
        warehouse.execute("delete from warren_pauses");
        warehouse.awaitNoGap(moved);
        assertThat(warehouse.texts("select gap_cause from warren_markers")).containsExactly("DATABASE_RESTARTED");
        assertThat(second.health()).doesNotContainKeys("gap", "suspectedGap", "recovery");
    }
}
