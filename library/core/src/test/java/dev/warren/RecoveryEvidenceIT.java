package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warehouse.Arrived;
import dev.warren.Warehouse.Moved;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A gap neither ends nor delivers on evidence that Warren does not have. */
@Tag("slow")
class RecoveryEvidenceIT {

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final BrokerSetup broker = warehouse.add(new BrokerSetup(warehouse.vhost));

    RecoveryEvidenceIT() throws Exception {}

    private void runOnce(WarrenBuilder service) throws Exception {
        try (Warren warren = warehouse.start(service)) {
            warehouse.awaitExchanges(2);
        }
    }

    @Test
    void a_backlog_that_is_lost_with_the_broker_stays_reported_also_after_a_recovery() throws Exception {
        runOnce(warehouse.stock());
        warehouse.publish(new Arrived("lost"));
        warehouse.moveToNewBroker();

        Warren moved = warehouse.start(warehouse.stock());
        warehouse.publish(new Arrived("later"));
        warehouse.awaitExchanges(3);
        assertThat(moved.recovery().recover(awaitGap(moved, Cause.NEW_BROKER).id(), "alice"))
                .isTrue();

        assertThat(warehouse.dismissDelivered(moved).unknown())
                .singleElement()
                .asString()
                .contains("were still waiting");
    }

    @Test
    void a_recovery_does_not_end_a_gap_in_which_the_journal_was_deleted_or_lacked_a_type() throws Exception {
        Supplier<WarrenBuilder> stock = () -> warehouse.stock().on(Moved.class, (it, transaction) -> {});
        runOnce(stock.get());
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("lost"));
        broker.delete("queues", "events.journal");
        runOnce(stock.get().publishes(Arrived.class));
        warehouse.publish(new Arrived("kept"));
        broker.channel().queuePurge("stock.events");
        backup.restore(warehouse.database);

        Warren restored = warehouse.start(stock.get());
        restored.recovery().recover(awaitGap(restored, Cause.RESTORED).id(), "alice");

        assertThat(warehouse.dismissDelivered(restored).unknown())
                .anyMatch(it -> it.contains("may have been deleted"))
                .anyMatch(it -> it.contains("no event of pallet.moved.v1"));
        assertThat(warehouse.done()).containsExactly("kept");
    }

    @Test
    void purged_events_wait_for_an_approval_which_also_covers_those_lost_since_the_report() throws Exception {
        runOnce(warehouse.stock());
        warehouse.publish(new Arrived("purged"));
        broker.channel().queuePurge("stock.events");
        broker.channel().queuePurge("registry.stock.marker");

        Warren purged = warehouse.start(warehouse.stock());
        Gap gap = awaitGap(purged, Cause.MARKER_LOST);
        warehouse.awaitExchanges(4);
        assertThat(warehouse.done()).isEmpty();
        warehouse.publish(new Arrived("taken by a copy"));
        purged.awaitIdle(Await.LIMIT);
        warehouse.execute("delete from inbox; delete from done");
        purged.recovery().recover(gap.id(), "alice");

        warehouse.dismissDelivered(purged);
        assertThat(warehouse.done()).containsExactly("purged", "taken by a copy");
    }

    @Test
    void a_handler_that_is_added_again_gets_the_events_in_between_only_from_an_operator() throws Exception {
        Supplier<WarrenBuilder> labels = () -> warehouse
                .stock()
                .handler(
                        "labels",
                        Arrived.class,
                        it -> it.transactional((event, transaction) -> Workshop.store(transaction, "label")));
        runOnce(labels.get());
        runOnce(warehouse.stock());
        broker.delete("queues", "stock.handler.labels.events");
        warehouse.publish(new Arrived("between"));

        Warren again = warehouse.start(labels.get());
        Gap gap = awaitGap(again, Cause.QUEUE_REPLACED);
        warehouse.awaitExchanges(4);

        assertThat(warehouse.done()).doesNotContain("label");
        again.recovery().recover(gap.id(), "alice");
        warehouse.awaitNoGap(again);
        assertThat(warehouse.done()).containsExactlyInAnyOrder("between", "label");
    }

    @Test
    void a_new_database_is_held_with_its_remedy_unless_it_is_from_the_test_kit() throws Exception {
        runOnce(warehouse.stock());
        var ofTestKit = warehouse.newDatabase();
        try (Warren warren = warehouse.start(warehouse.stock().database(ofTestKit))) {
            await().until(() -> !Sql.select(ofTestKit, "select from warren_markers where written <> '{}'", row -> true)
                    .isEmpty());
            assertThat(warren.recovery().gap()).isEmpty();
        }
        var ordinary = warehouse.add((HikariDataSource) TestDatabase.fresh().pool());
        ordinary.setConnectionInitSql("set warren.disposable = off");
        Sql.transact(ordinary, it -> Sql.update(it, "create table done (name text)"));

        Warren warren = warehouse.start(warehouse.stock().database(ordinary).set("messaging.schema", "stock"));
        awaitGap(warren, Cause.RESTORED);
        warehouse.publish(new Arrived("waiting"));
        assertThatIllegalStateException()
                .isThrownBy(() -> warren.awaitIdle(Await.LIMIT))
                .withMessageContainingAll("WORK IS HELD", "own virtual host", "warren.disposable=on");
        String remedy = warren.health().get("gap").toString().replaceFirst(".*run: ", "");
        Sql.transact(ordinary, it -> Sql.update(it, remedy));

        await().until(() -> !warren.health().containsKey("gap"));
        await().until(() -> Sql.select(ordinary, "table done", row -> true).size() == 1);
    }

    @Test
    void a_publisher_binds_the_journal_again_or_reports_that_it_is_unbound() throws Exception {
        Supplier<WarrenBuilder> publisher = () ->
                warehouse.service().publishes(Arrived.class).set("messaging.bindings-interval", Duration.ofSeconds(1));
        Warren declaring = warehouse.start(publisher.get());
        declaring.transact(it -> {
            declaring.publish(it, new Arrived("first"));
            return true;
        });
        declaring.awaitIdle(Await.LIMIT);
        broker.channel().queueUnbind("events.journal", "pallet.events", "pallet.arrived.v1");
        String bindings = "queues/%s/events.journal/bindings".formatted(warehouse.vhost.name());
        await().until(() -> warehouse.vhost.admin().get(bindings).toString().contains("pallet.arrived.v1"));
        declaring.close();

        Warren administered = warehouse.start(publisher
                .get()
                .set("messaging.topology.declare", false)
                .set("messaging.management-uri", List.of(warehouse.vhost.admin().uri())));
        broker.delete("queues", "events.journal");
        await().until(() -> String.valueOf(administered.health().get("journal")).contains("does not exist"));
        broker.channel().queueDeclare("events.journal", true, false, false, Map.of("x-queue-type", "stream"));
        await().until(() ->
                String.valueOf(administered.health().get("journal")).contains("not bound to pallet.arrived.v1"));
        broker.channel().queueBind("events.journal", "pallet.events", "pallet.arrived.v1");
        await().until(() -> !administered.health().containsKey("journal"));
    }
}
