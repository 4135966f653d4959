package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.RestoreReport;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows "Restore a service" in docs/library/recovery.md. */
@Tag("slow")
class RestoreExampleIT {

    record Order(String id) {}

    @Event("shop.ordered.v1")
    record Ordered(String id) {}

    @Event("stock.requested.v1")
    record Requested(String id) {}

    @Event("billing.invoiced.v1")
    record Invoiced(String id) {}

    @Event("billing.reserve.v1")
    record Reserve(String id) {}

    @Event("billing.release.v1")
    record Release(String id) {}

    @Event("stock.reserved.v1")
    record Reserved(String id) {}

    static final SagaDefinition<Order> SAGA = SagaDefinition.of("order", Order.class, Order::id)
            .startsOn(Requested.class, it -> new Order(it.id()))
            .matchReplies(ReplyMatching.BY_COMMAND)
            .step(
                    "reserve",
                    step -> step.publish(Reserve.class, it -> new Reserve(it.id()))
                            .completesOn(Reserved.class)
                            .timeout(Duration.ofHours(1))
                            .compensate(Release.class, it -> new Release(it.id())));

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final List<String> atStock = new CopyOnWriteArrayList<>();
    private final WarrenBuilder stock = other("stock")
            .publishes(Reserved.class)
            .on(Reserve.class, (it, transaction) -> {
                atStock.add("reserve " + it.id());
                transaction.publish(new Reserved(it.id()));
            })
            .on(Release.class, (it, transaction) -> atStock.add("release " + it.id()));

    RestoreExampleIT() throws Exception {}

    private WarrenBuilder billing() {
        return Warren.service("billing")
                .database(warehouse.database)
                .broker(warehouse.vhost.amqpUri().toString())
                .set("messaging.recovery.interval", Warehouse.INTERVAL)
                .saga(SAGA)
                .publishes(Invoiced.class)
                .on(Ordered.class, (it, transaction) -> {
                    Workshop.store(transaction, it.id());
                    transaction.publish(new Invoiced(it.id()));
                })
                .on(Invoiced.class, (it, transaction) -> Workshop.store(transaction, "invoice " + it.id()));
    }

    private WarrenBuilder other(String name) throws Exception {
        return Warren.service(name)
                .database(warehouse.newDatabase())
                .broker(warehouse.vhost.amqpUri().toString());
    }

    @ParameterizedTest(name = "its late reply is queued: {0}")
    @ValueSource(booleans = {false, true})
    void a_saga_that_was_compensated_after_the_snapshot_is_listed_and_does_not_complete(boolean isQueued)
            throws Exception {
        warehouse.start(stock).close();
        Warren billing = warehouse.start(billing());
        warehouse.awaitExchanges(1);
        for (String key : List.of("compensated", "waiting")) {
            billing.transact(it -> billing.startSaga(it, SAGA, new Order(key)));
        }
        billing.awaitIdle(Await.LIMIT);
        Instant snapshot = Instant.now();
        TableBackup backup = TableBackup.of(warehouse.database);
        billing.transact(it -> billing.cancelSaga(it, SAGA, "compensated", "too late"));
        billing.transact(it -> billing.startSaga(it, SAGA, new Order("new")));
        billing.awaitIdle(Await.LIMIT);
        if (isQueued) {
            billing.close();
        }
        Warren participant = warehouse.start(stock);
        await().until(() -> atStock.contains("reserve new"));
        participant.awaitIdle(Await.LIMIT);
        if (!isQueued) {
            billing.awaitIdle(Await.LIMIT);
            billing.close();
        }
        warehouse.restoreOld(backup);

        Warren restored = warehouse.start(billing());
        RestoreReport plan = restored.recovery().planRestore(snapshot);
        assertThat(plan.actions())
                .filteredOn(it -> it.startsWith("Cancel"))
                .containsExactly("Cancel saga order compensated, which had failed");
        assertThat(plan.toString()).contains("Compare saga order new (NOT_STARTED) with", "[billing.reserve.v1 at");
        assertThat(warehouse.texts("select status from warren_sagas")).containsExactly("RUNNING", "RUNNING");
        recoverAndDismiss(restored, snapshot);
        participant.awaitIdle(Await.LIMIT);

        assertThat(warehouse.texts("select key || ' ' || status from warren_sagas where status <> 'NOT_STARTED'"))
                .containsExactlyInAnyOrder("compensated COMPENSATED", "waiting COMPLETED");
        assertThat(atStock)
                .filteredOn(it -> it.startsWith("reserve"))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void a_saga_that_an_event_started_after_the_snapshot_and_that_had_failed_does_not_start_again() throws Exception {
        warehouse.start(stock).close();
        Warren billing = warehouse.start(billing());
        warehouse.awaitExchanges(1);
        Warren shop = warehouse.start(other("shop").publishes(Requested.class));
        Instant snapshot = Instant.now();
        TableBackup backup = TableBackup.of(warehouse.database);
        publish(shop, new Requested("late"));
        billing.awaitIdle(Await.LIMIT);
        billing.transact(it -> billing.cancelSaga(it, SAGA, "late", "by the customer"));
        billing.awaitIdle(Await.LIMIT);
        billing.close();
        warehouse.restoreOld(backup);

        recoverAndDismiss(warehouse.start(billing()), snapshot);
        warehouse.start(stock).awaitIdle(Await.LIMIT);

        assertThat(atStock).containsExactly("reserve late", "release late");
    }

    @Test
    void a_type_that_is_both_a_command_and_a_compensation_cancels_nothing() throws Exception {
        warehouse.start(stock).close();
        var transfer = SagaDefinition.of("transfer", Order.class, Order::id)
                .step(
                        "debit",
                        step -> step.publish(Reserve.class, it -> new Reserve(it.id()))
                                .completesOn(Reserved.class)
                                .timeout(Duration.ofHours(1))
                                .compensate(Reserve.class, it -> new Reserve(it.id())));
        WarrenBuilder service = Warren.service("bank")
                .database(warehouse.database)
                .broker(warehouse.vhost.amqpUri().toString())
                .saga(transfer);
        // Before the start, because a command's time is rounded down and comes from a clock that can lag a little.
        Instant snapshot = Instant.now();
        Warren bank = warehouse.start(service);
        bank.transact(it -> bank.startSaga(it, transfer, new Order("a")));
        bank.awaitIdle(Await.LIMIT);

        assertThat(service.inspectSagas(snapshot))
                .singleElement()
                .asString()
                .startsWith("COMPARE transfer a (RUNNING)");
    }

    @Test
    void events_from_the_journal_are_handled_before_those_that_waited_in_the_queue() throws Exception {
        Warren billing = warehouse.start(billing());
        warehouse.awaitExchanges(1);
        Warren shop = warehouse.start(other("shop").publishes(Ordered.class));
        Instant snapshot = Instant.now();
        TableBackup backup = TableBackup.of(warehouse.database);
        publish(shop, new Ordered("first"));
        warehouse.awaitDone(2);
        billing.awaitIdle(Await.LIMIT);
        billing.close();
        publish(shop, new Ordered("second"));
        warehouse.restoreOld(backup);

        Warren restored = warehouse.start(billing());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> restored.recovery().planRestore(Instant.now().plusSeconds(60)))
                .withMessageContaining("the time of the backup");
        restored.recovery().recoverRestore(snapshot, "alice");
        recoverAndDismiss(restored, snapshot);

        assertThat(warehouse.done())
                .containsSubsequence("first", "second")
                .containsExactlyInAnyOrder("first", "second", "invoice first", "invoice second");
    }

    @Test
    void an_undone_event_leaves_the_queue_and_a_complete_recovery_closes_the_gap() throws Exception {
        WarrenBuilder service = warehouse
                .stock()
                .publishes(Invoiced.class)
                .handler(
                        "invoices",
                        Invoiced.class,
                        handler -> handler.transactional((it, transaction) -> Workshop.store(transaction, it.id())));
        Warren before = warehouse.start(service);
        warehouse.awaitExchanges(2);
        Instant snapshot = Instant.now();
        TableBackup backup = TableBackup.of(warehouse.database);
        before.pause("invoices");
        before.transact(it -> {
            before.publish(it, new Invoiced("undone"));
            return true;
        });
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        await().until(() -> channel.messageCount("stock.handler.invoices.events") == 1);
        before.close();
        warehouse.publish(new Warehouse.Arrived("queued"));
        warehouse.restoreOld(backup);

        Warren restored = warehouse.start(service);
        RestoreReport report = restored.recovery().recoverRestore(snapshot, "alice");

        assertThat(report.closesGap()).as("%s", report).isTrue();
        warehouse.awaitNoGap(restored);
        assertThat(warehouse.done()).containsExactly("queued");
        assertThat(restored.recovery().recoverRestore(snapshot, "alice").actions())
                .isEmpty();
    }

    @Test
    void a_delayed_event_that_had_started_a_saga_becomes_a_dead_letter() throws Exception {
        warehouse.start(stock).close();
        Warren billing = warehouse.start(billing().publishes(Requested.class));
        warehouse.awaitExchanges(1);
        Instant snapshot = Instant.now();
        billing.transact(it -> {
            billing.publishAt(Instant.now().plusMillis(100), it, new Requested("renewal"));
            // It must not be sent before the backup has it.
            return Sql.update(
                    it, "update outbox set said_at = now() + interval '1 day', claimed_at = now() + interval '1 hour'");
        });
        TableBackup backup = TableBackup.of(warehouse.database);
        warehouse.execute("update outbox set said_at = now(), claimed_at = now() - interval '30 seconds'");
        await().until(() -> !warehouse.texts("select key from warren_sagas").isEmpty());
        billing.awaitIdle(Await.LIMIT);
        billing.close();
        warehouse.restoreOld(backup);
        warehouse.execute("update outbox set said_at = now(), claimed_at = now() - interval '1 minute'");

        recoverAndDismiss(warehouse.start(billing().publishes(Requested.class)), snapshot);

        assertThat(warehouse.texts("select type from dead_letters")).containsExactly("stock.requested.v1");
        assertThat(warehouse.texts("select routing_key from outbox")).isEmpty();
        assertThat(warehouse.texts("select key from warren_sagas")).isEmpty();
    }

    private static void publish(Warren shop, Object event) throws Exception {
        shop.transact(it -> {
            shop.publish(it, event);
            return event;
        });
        shop.awaitIdle(Await.LIMIT);
    }

    /** The gap stays open for a saga that has to be compared, and for a type of which the journal has no event. */
    private void recoverAndDismiss(Warren restored, Instant snapshot) throws Exception {
        RestoreReport report = restored.recovery().recoverRestore(snapshot, "alice");

        assertThat(report.closesGap()).isFalse();
        assertThat(warehouse.texts("select action from warren_console_audit")).contains("RECOVERY_COMPLETED");
        restored.recovery().dismiss(restored.recovery().gap().orElseThrow().id(), "alice");
        restored.awaitIdle(Await.LIMIT);
    }
}
