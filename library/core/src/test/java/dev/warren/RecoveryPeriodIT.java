package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static dev.warren.Warehouse.pallets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import dev.warren.Warehouse.Arrived;
import dev.warren.Warehouse.Moved;
import dev.warren.local.Await;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import dev.warren.messaging.recovery.RecoveryPeriod;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A gap counts what it leaves out, and an operator recovers it by stating the period. */
@Tag("slow")
class RecoveryPeriodIT {

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final Instant began = Instant.now();

    RecoveryPeriodIT() throws Exception {}

    private WarrenBuilder worker(String name) {
        return warehouse
                .service()
                .set("messaging.handlers.worker", name)
                .handler(
                        name,
                        Arrived.class,
                        it -> it.transactional(
                                (event, transaction) -> Workshop.store(transaction, name + " " + event.pallet())));
    }

    private void runOnce(WarrenBuilder service) throws Exception {
        try (Warren warren = warehouse.start(service)) {
            warehouse.awaitExchanges(2);
            warren.awaitIdle(Await.LIMIT);
        }
    }

    private RecoveryPeriod untilNow() {
        return new RecoveryPeriod(began, Instant.now());
    }

    @Test
    void a_period_that_ends_at_the_backup_delivers_its_backlog_once_also_after_a_dismissal() throws Exception {
        runOnce(warehouse.stock());
        warehouse.publish(pallets("backlog", 2));
        RecoveryPeriod period = untilNow();
        var backup = TableBackup.of(warehouse.database);
        warehouse.publish(new Arrived("lost work"));
        runOnce(warehouse.stock());
        backup.restore(warehouse.database);
        Warren restored = warehouse.start(warehouse.stock());
        restored.recovery().dismiss(awaitGap(restored, Cause.RESTORED).id(), "alice");

        assertThat(restored.recovery().forecast(period).toString())
                .contains("2 of 2", "stock would get: 2", "were dismissed");
        assertThat(warehouse.done()).isEmpty();
        assertThat(restored.recovery().recover(period, "alice").deliveredByHandler())
                .containsExactly(entry("stock", 2L));
        warehouse.awaitDone(2);

        assertThat(restored.recovery().recover(period, "alice").deliveredByHandler())
                .isEmpty();
        assertThat(warehouse.done()).containsExactly("backlog0", "backlog1");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> restored.recovery().recover(new RecoveryPeriod(began, began, "stok"), "alice"))
                .withMessageContaining("[stock], but was 'stok'");
    }

    @Test
    void after_the_restore_of_an_old_backup_each_worker_gets_its_events_or_has_them_counted() throws Exception {
        runOnce(worker("index"));
        runOnce(worker("export"));
        var backup = TableBackup.of(warehouse.database);
        runOnce(worker("added"));
        warehouse.publish(new Arrived("a"));
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        for (String name : new String[] {"index", "export", "added"}) {
            channel.queuePurge("stock.handler.%s.events".formatted(name));
        }
        backup.restore(warehouse.database);
        warehouse.execute("""
                update warren_subscriptions set since = since - interval '1 day', seen_at = seen_at - interval '1 day';
                update warren_markers
                set checked_at = checked_at - interval '1 day', complete_until = complete_until - interval '1 day'""");

        Warren index = warehouse.start(worker("index"));
        assertThat(awaitGap(index, Cause.RESTORED).unknown())
                .anyMatch(it -> it.matches("Events of stock/export .* no running instance .*: 1"));
        awaitGap(warehouse.start(worker("export")), Cause.RESTORED);
        Gap gap = awaitGap(warehouse.start(worker("added")), Cause.RESTORED);
        index.recovery().recover(gap.id(), "alice");
        warehouse.awaitDone(2);
        assertThat(warehouse.dismissDelivered(index).unknown())
                .singleElement()
                .asString()
                .matches("Events of stock/added .* before the handler was added.*: 1");

        assertThat(index.recovery()
                        .recover(new RecoveryPeriod(began, Instant.now(), "stock/index"), "alice")
                        .deliveredByHandler())
                .isEmpty();
        index.recovery().recover(new RecoveryPeriod(began, Instant.now(), "stock/added"), "alice");
        warehouse.awaitDone(3);
        assertThat(warehouse.done()).containsExactlyInAnyOrder("index a", "export a", "added a");
    }

    @Test
    void the_deleted_queue_of_a_handler_that_seemed_absent_for_a_day_is_left_to_an_operator() throws Exception {
        runOnce(worker("export"));
        warehouse.publish(new Arrived("a"));
        warehouse.add(new BrokerSetup(warehouse.vhost)).delete("queues", "stock.handler.export.events");
        warehouse.execute("update warren_subscriptions set seen_at = seen_at - interval '1 day'");
        runOnce(worker("index"));

        Gap gap = awaitGap(warehouse.start(worker("export")), Cause.QUEUE_REPLACED);

        assertThat(gap.missing()).isZero();
        assertThat(gap.unknown()).anyMatch(it -> it.matches("Events of stock/export .* seemed absent: 1"));
    }

    @Test
    void ordered_events_are_delivered_in_their_order_or_left_out_and_counted() throws Exception {
        warehouse.publish(new Moved("not awaited", 1));
        runOnce(shelves());
        warehouse.publish(new Moved("a", 1), new Moved("a", 2), new Moved("b", 1), new Moved("b", 2));
        warehouse.add(new BrokerSetup(warehouse.vhost)).channel().queuePurge("stock.events");
        Warren warren = warehouse.start(shelves());
        warehouse.publish(new Moved("b", 3));
        warren.awaitIdle(Await.LIMIT);
        warren.heldEvents().skip(warren.heldEvents().awaited(1).getFirst().event());
        warehouse.awaitDone(1);
        warehouse.publish(new Moved("a", 3));

        assertThat(warren.recovery().forecast(untilNow()).warnings()).anyMatch(it -> it.matches(".* are ordered.*: 2"));
        warren.recovery().recover(untilNow(), "alice");
        warehouse.awaitDone(4);
        warren.awaitIdle(Await.LIMIT);

        assertThat(warehouse.done()).containsExactly("b3", "a1", "a2", "a3");
    }

    private WarrenBuilder shelves() {
        return warehouse
                .service()
                .on(Moved.class, (it, transaction) -> Workshop.store(transaction, it.pallet() + it.shelf()));
    }
}
