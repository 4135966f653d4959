package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static dev.warren.Warehouse.pallets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.internal.recovery.MarkerQueue;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.RecoveryPeriod;
import dev.warren.messaging.recovery.RestoreReport;
import dev.warren.saga.SagaDefinition;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A database that disagrees with its queues takes nothing from them, and sends no delayed event. */
@Tag("slow")
class HeldWorkIT {

    @Event("stock.overdue.v1")
    record Overdue(String name) {}

    private static final SagaDefinition<Overdue> AWAITING = SagaDefinition.of("awaiting", Overdue.class, Overdue::name)
            .step("move", it -> it.completesOn(Warehouse.Moved.class).timeout(Duration.ofMillis(100)));

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final Instant began = Instant.now();
    private final Semaphore payments = new Semaphore(1);

    HeldWorkIT() throws Exception {}

    private WarrenBuilder stock() {
        return warehouse
                .service()
                .publishes(Overdue.class)
                .saga(AWAITING)
                .on(Overdue.class, (it, transaction) -> Workshop.store(transaction, it.name()))
                .handler(
                        "payments",
                        Arrived.class,
                        handler -> handler.transactional((it, transaction) -> {
                            payments.acquire();
                            Workshop.store(transaction, it.pallet());
                        }));
    }

    /** The restore undoes the event "paid", "queued" waits in its queue, and "overdue" and a deadline are due. */
    private Warren restore() throws Exception {
        Warren before = warehouse.start(stock());
        warehouse.awaitExchanges(1);
        before.transact(it -> before.publishAt(began.plus(Duration.ofDays(1)), it, new Overdue("overdue")));
        before.transact(it -> {
            before.startSaga(it, AWAITING, new Overdue("expired"));
            return Sql.update(it, "update warren_sagas set deadline = deadline + interval '1 hour'");
        });
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("paid"));
        warehouse.awaitDone(1);
        before.close();
        warehouse.publish(new Arrived("queued"));
        warehouse.restoreOld(backup);
        warehouse.execute("update outbox set said_at = now(), claimed_at = now() - interval '1 minute'");
        warehouse.execute("update warren_sagas set deadline = deadline - interval '1 hour'");
        return warehouse.start(stock());
    }

    /** The sweep claims in the order of the claims, so it has passed the delayed events when it has sent this row. */
    private void awaitSweep(Warren warren) throws Exception {
        var id = warren.transact(it -> warren.publishAt(began.plus(Duration.ofDays(1)), it, new Overdue("probe")));
        warehouse.execute("""
                update outbox set said_at = now() - interval '30 seconds', claimed_at = now() - interval '30 seconds',
                    exchange = 'stock.own', routing_key = 'stock.events.dead' where id = '%s'""".formatted(id));
        await().until(() -> warehouse
                .texts("select id from outbox where id = '%s'".formatted(id))
                .isEmpty());
    }

    private void assertOverdueWaits(Warren warren) throws Exception {
        awaitSweep(warren);
        assertThat(warehouse.texts("select routing_key from outbox where claimed_at < said_at"))
                .containsExactly("stock.overdue.v1");
        assertThat(warehouse.texts("select status from warren_sagas")).containsExactly("RUNNING");
    }

    @Test
    void after_a_restore_one_call_recovers_and_delayed_events_follow_the_recovered_ones() throws Exception {
        restore().close();
        Warren restored = warehouse.start(stock());
        Gap gap = awaitGap(restored, Cause.RESTORED);

        assertOverdueWaits(restored);
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        for (String queue : new String[] {"stock.events", "stock.handler.payments.events", "stock.events.dead"}) {
            assertThat(channel.consumerCount(queue)).as(queue).isZero();
        }
        assertThat(restored.health().get("gap")).asString().contains("WORK IS HELD");
        assertThat(restored.health().get("consuming")).asString().startsWith("paused: the queues");
        assertThat(restored.isReady()).isTrue();

        assertThat(restored.recovery().recover(gap.id(), "alice")).isTrue();
        await().until(payments::hasQueuedThreads);
        assertOverdueWaits(restored);
        payments.release(2);

        warehouse.awaitDone(3);
        assertThat(warehouse.done()).containsExactly("queued", "paid", "overdue");
    }

    @Test
    void a_repeated_recovery_of_a_restore_does_not_deliver_the_events_that_are_still_being_handled() throws Exception {
        Warren restored = restore();
        var first = new FutureTask<RestoreReport>(() -> restored.recovery().recoverRestore(began, "alice"));
        Thread.startVirtualThread(first);
        await().until(payments::hasQueuedThreads);

        RestoreReport second = restored.recovery().planRestore(began);
        payments.release(2);

        assertThat(second.actions()).containsExactly("Wait for the events that an earlier call has delivered");
        assertThat(first.get().toString()).contains("to stock/payments: 2", "dock count as valid");
        assertThat(warehouse.done()).containsExactly("paid", "queued");
    }

    @Test
    void a_repeated_recovery_of_a_restore_replaces_the_copies_of_an_interrupted_one() throws Exception {
        Warren restored = restore();
        payments.release(2);
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        // A call then fails after it has filled the queues, and before it releases them.
        warehouse.execute(
                "alter table warren_console_audit add constraint outage check (action <> 'RECOVERY_COMPLETED')");

        // The inbox would hide a duplicate, so the copies are counted while the queue is held.
        for (int call = 0; call < 2; call++) {
            assertThatThrownBy(() -> restored.recovery().recoverRestore(began, "alice"))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("outage");
            await().until(() -> channel.messageCount("stock.handler.payments.events"), it -> it == 2);
        }
        assertThat(warehouse.done()).isEmpty();

        warehouse.execute("alter table warren_console_audit drop constraint outage");
        restored.recovery().recoverRestore(began, "alice");

        assertThat(warehouse.done()).containsExactly("paid", "queued");
    }

    @Test
    void the_recovery_of_a_period_releases_the_queues_and_the_dismissal_the_delayed_events() throws Exception {
        Warren restored = restore();
        payments.release(2);

        restored.recovery().recover(new RecoveryPeriod(began, Instant.now()), "alice");
        restored.awaitIdle(Await.LIMIT);
        await().until(() -> warehouse
                .texts("select key from warren_sagas where deadline > now() - interval '2 seconds'")
                .isEmpty());
        assertOverdueWaits(restored);
        assertThat(warehouse.done()).containsExactly("queued", "paid");

        restored.recovery().dismiss(awaitGap(restored, Cause.RESTORED).id(), "alice");
        restored.awaitIdle(Await.LIMIT);
        assertThat(warehouse.done()).containsExactly("queued", "paid", "overdue");
        warehouse.awaitNoGap(restored);
        await().until(() -> !warehouse.texts("select status from warren_sagas").contains("RUNNING"));
    }

    @Test
    void a_running_instance_holds_from_the_end_of_the_outage_in_which_its_database_was_restored() throws Exception {
        var isDown = new AtomicBoolean();
        var database = new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                if (isDown.get()) {
                    throw new SQLException("The database is being restored", "08006");
                }
                return warehouse.database.getConnection();
            }
        };
        Warren warren = warehouse.start(
                warehouse.stock().database(database).set("messaging.recovery.interval", Duration.ofMinutes(1)));
        await().until(() -> !warehouse
                .texts("select service from warren_markers where confirmed is not null")
                .isEmpty());
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();

        isDown.set(true);
        await().until(() -> channel.consumerCount("stock.events") == 0);
        warehouse.restoreOld(TableBackup.of(warehouse.database));
        warehouse.publish(new Arrived("during the outage"));
        isDown.set(false);

        awaitGap(warren, Cause.RESTORED);
        assertThat(warehouse.done()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "catching up", "fresh copy"})
    void a_second_database_takes_no_event_and_production_continues_across_its_restart(String kind) throws Exception {
        // The copy is meant to start before production has written its next marker.
        Warren production =
                warehouse.start(warehouse.stock().set("messaging.recovery.interval", Duration.ofSeconds(3)));
        await().until(() -> !warehouse
                .texts("select service from warren_markers where confirmed is not null")
                .isEmpty());
        var staging = warehouse.newLiveDatabase();
        if (kind.equals("fresh copy")) {
            TableBackup.of(warehouse.database).restore(staging);
        }
        // Its release has moved the handler to another queue, for which it would unbind production's.
        WarrenBuilder second = warehouse
                .service()
                .database(staging)
                .handler(
                        Arrived.class,
                        it -> it.concurrency(2)
                                .transactional((event, transaction) -> Workshop.store(transaction, event.pallet())));
        Warren other = warehouse.start(kind.equals("catching up") ? second.catchesUp() : second);
        warehouse.publish(pallets("first", 4));
        warehouse.awaitDone(4);

        Gap gap = awaitGap(other, Cause.SHARED_QUEUE);
        assertThat(other.recovery().dismiss(gap.id(), "bob")).isTrue();
        await().until(() -> other.recovery().gap().isPresent());
        production.close();
        warehouse.publish(pallets("during the restart", 4));
        production = warehouse.start(warehouse.stock());

        warehouse.awaitDone(8);
        assertThat(Sql.select(staging, "table done", row -> true)).isEmpty();
        assertThat(production.recovery().gap()).isEmpty();

        other.close();
        warehouse.moveToNewBroker();
        warehouse.start(warehouse.stock().database(staging));
        warehouse.publish(new Arrived("on its own virtual host"));
        await().until(() -> Sql.select(staging, "table done", row -> true).size() == 1);
    }

    @Test
    void an_unreadable_marker_lets_production_start_but_not_a_second_database() throws Exception {
        Warren first = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(1);
        var staging = warehouse.newLiveDatabase();
        try (var stalled = new BrokerSetup(warehouse.vhost)) {
            var channel = stalled.channel();
            var hasMarker = new AtomicBoolean();
            channel.basicConsume(MarkerQueue.name("stock"), (tag, it) -> hasMarker.set(true), tag -> {});
            await().untilTrue(hasMarker);
            warehouse.add(warehouse.stock().database(staging).start());
            await().until(() -> Sql.select(staging, "table warren_markers", row -> true), it -> !it.isEmpty());

            // This instance gives up on the marker after the second database would have.
            warehouse.start(warehouse.stock().set("messaging.recovery.interval", Duration.ofSeconds(2)));
            warehouse.publish(pallets("next", 6));

            warehouse.awaitDone(6);
            assertThat(Sql.select(staging, "table done", row -> true)).isEmpty();
        }
        assertThat(first.recovery().gap()).isEmpty();
    }

    @Test
    void the_procedure_for_a_lost_broker_holds_delayed_events_until_the_dismissal() throws Exception {
        payments.release();
        Warren before = warehouse.start(stock());
        warehouse.awaitExchanges(2);
        before.transact(it -> before.publishAt(began.plus(Duration.ofDays(1)), it, new Overdue("overdue")));
        before.close();
        try (var closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            String lostBroker = "amqp://127.0.0.1:" + closed.getLocalPort();
            try (Warren disconnected = stock().broker(lostBroker).start()) {
                disconnected.recovery().reportLostBroker("alice");
            }
        }
        assertThat(warehouse.texts("select actor from warren_console_audit where target = 'lost broker'"))
                .containsExactly("alice");
        warehouse.execute("update outbox set said_at = now(), claimed_at = now() - interval '1 minute'");
        warehouse.moveToNewBroker();
        warehouse.publish(new Arrived("missed"));

        Warren moved = warehouse.start(stock());
        await().until(() -> !warehouse
                .texts("select gap_id from warren_markers where gap_offset >= 0 and gap_approved_by is null")
                .isEmpty());
        warehouse.awaitExchanges(2);
        awaitSweep(moved);
        warehouse.publish(new Arrived("repaired"));
        warehouse.awaitDone(2);
        assertThat(warehouse.done()).containsExactly("missed", "repaired");

        moved.recovery().dismiss(awaitGap(moved, Cause.NEW_BROKER).id(), "alice");
        warehouse.awaitDone(3);
    }

    @Test
    void a_gap_of_an_earlier_release_holds_nothing_and_the_events_that_it_set_aside_return() throws Exception {
        Warren before = warehouse.start(stock());
        warehouse.awaitExchanges(1);
        before.transact(it -> before.publishAt(began.plus(Duration.ofDays(1)), it, new Overdue("set aside")));
        before.close();
        warehouse.execute("""
                update outbox set said_at = now() + interval '10000000 hours',
                    claimed_at = now() - interval '5 seconds' + interval '10000000 hours';
                create function warren_set_aside() returns trigger language plpgsql as 'begin return null; end';
                create trigger warren_set_aside before update on outbox for each row execute function warren_set_aside();
                update warren_markers set gap_id = gen_random_uuid(), gap_cause = 'RESTORED', gap_noticed_at = now(),
                    gap_undone = true;
                alter table warren_markers drop brokers, drop foreign_marker, drop held_gap, drop holds_queues""");
        assertThat(new StoredGap(warehouse.database, "stock").find()).isPresent();

        try (var scripts = Files.newDirectoryStream(Path.of("src/main/resources/db/messaging"), "*__hold_work_*")) {
            warehouse.execute(Files.readString(scripts.iterator().next()));
        }
        Warren upgraded = warehouse.start(stock());

        warehouse.awaitDone(1);
        awaitGap(upgraded, Cause.RESTORED);
    }

    @Test
    void a_failover_that_loses_less_than_a_minute_is_reported_and_holds_nothing() throws Exception {
        Warren before = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(1);
        var standby = TableBackup.of(warehouse.database);
        before.close();
        standby.restore(warehouse.database);

        Warren promoted = warehouse.start(warehouse.stock());
        warehouse.publish(new Arrived("next"));

        awaitGap(promoted, Cause.RESTORED);
        warehouse.awaitDone(1);
        assertThat(promoted.health()).containsEntry("consuming", "yes");
    }
}
