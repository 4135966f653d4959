package dev.warren;

import static dev.warren.Warehouse.awaitGap;
import static dev.warren.Warehouse.pallets;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.internal.journal.JournalScan;
import dev.warren.local.Await;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Gap.Cause;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the procedures of docs/library/recovery.md for a broker that lacks a service's events. */
@Tag("slow")
class NewBrokerIT {

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    NewBrokerIT() throws Exception {}

    private void runOnce(WarrenBuilder service) throws Exception {
        Warren warren = warehouse.start(service);
        // The first exchange is complete only when the second has begun.
        warehouse.awaitExchanges(2);
        warren.close();
    }

    @Test
    void events_that_reach_a_new_broker_before_the_service_are_delivered_once_but_not_to_a_later_handler()
            throws Exception {
        var labels = new CopyOnWriteArrayList<String>();
        Supplier<WarrenBuilder> stock = () -> warehouse
                .service()
                .handler(
                        Arrived.class,
                        it -> it.batch(500, Duration.ofMillis(20))
                                .transactional((event, transaction) -> Workshop.store(transaction, event.pallet())));
        runOnce(stock.get());
        warehouse.moveToNewBroker();
        // More than one batch of the comparison, with two handlers.
        warehouse.publish(pallets("early", 1_100));
        assertThat(stock.get().check()).anyMatch(it -> it.startsWith("NEW_BROKER: "));

        var meters = new SimpleMeterRegistry();
        Supplier<WarrenBuilder> release = () -> stock.get()
                .meterRegistry(meters)
                .handler(
                        "labels",
                        Arrived.class,
                        it -> it.nonTransactional((event, message) -> labels.add(event.pallet())));
        Warren first = warehouse.start(release.get());
        Warren second = warehouse.start(release.get());

        warehouse.awaitDone(1_100);
        warehouse.dismissDelivered(first);
        warehouse.awaitNoGap(second);
        assertThat(warehouse.done()).hasSize(1_100).doesNotHaveDuplicates();
        assertThat(labels).isEmpty();
    }

    @Test
    void an_instance_that_still_uses_the_old_broker_leaves_the_gap_to_those_on_the_new_one() throws Exception {
        Warren old = warehouse.start(warehouse.stock());
        warehouse.awaitExchanges(2);
        warehouse.moveToNewBroker();
        warehouse.publish(new Arrived("early"));

        Warren moved = warehouse.start(warehouse.stock().set("messaging.recovery.deliver-missed", false));
        awaitGap(old, Cause.NEW_BROKER);
        // As if the old instance had seen its queues empty for more than an hour after the event.
        warehouse.execute("update warren_markers set complete_until = now() + interval '1 minute'");
        warehouse.awaitExchanges(8);

        Gap gap = awaitGap(moved, Cause.NEW_BROKER);
        assertThat(gap.missing()).isOne();
        moved.close();
        warehouse.awaitExchanges(3);
        moved = warehouse.start(warehouse.stock().set("messaging.recovery.deliver-missed", false));
        warehouse.awaitExchanges(4);
        assertThat(old.recovery().recover(gap.id(), "alice"))
                .as("the gap is the same after a further start")
                .isTrue();
        warehouse.dismissDelivered(moved);
        assertThat(warehouse.done()).containsExactly("early");
    }

    @Test
    void a_decider_waits_for_an_operator_if_the_setting_says_so_and_a_purged_queue_can_be_compared() throws Exception {
        Warren before = startDecider();
        warehouse.awaitExchanges(2);
        before.close();
        warehouse.moveToNewBroker();
        warehouse.publish(pallets("early", 2));

        Warren moved = startDecider();
        Gap gap = awaitGap(moved, Cause.NEW_BROKER);
        warehouse.awaitExchanges(4);
        assertThat(warehouse.done()).isEmpty();
        assertThat(moved.recovery().forecast()).hasToString("2 of 2 would be handled");
        moved.recovery().recover(gap.id(), "alice");
        warehouse.dismissDelivered(moved);
        assertThat(warehouse.done()).containsExactly("early0", "early1");

        moved.close();
        Instant since = Instant.now();
        warehouse.publish(new Arrived("purged"));
        warehouse.add(new BrokerSetup(warehouse.vhost)).channel().queuePurge("stock.events");
        Warren purged = startDecider();
        purged.recovery().suspect(since);
        purged.recovery().recover(awaitGap(purged, Cause.REQUESTED).id(), "alice");
        warehouse.dismissDelivered(purged);
        assertThat(warehouse.done()).containsExactly("early0", "early1", "purged");
    }

    private Warren startDecider() throws Exception {
        var decider = new Decider<String, String, Arrived, Void>() {
            @Override
            public Arrived toInput(Object event, long sequence) {
                return (Arrived) event;
            }

            @Override
            public String key(Arrived input) {
                return input.pallet();
            }

            @Override
            public Decision<String, Void> decide(String state, Arrived input, Instant now) {
                return Decision.become(input.pallet());
            }
        };
        var states = new States<String, String, Arrived>() {
            @Override
            public Map<String, String> load(Connection transaction, Collection<Arrived> inputs) {
                return Map.of();
            }

            @Override
            public void save(Connection transaction, Collection<States.Change<String>> changes) throws SQLException {
                for (var change : changes) {
                    Sql.update(transaction, "insert into done (name) values (?)", change.after());
                }
            }
        };
        Warren warren = warehouse.add(warehouse
                .service()
                .set("messaging.recovery.deliver-missed", false)
                .consumes(Arrived.class)
                .start(decider, states)
                .warren());
        warren.awaitBroker(Await.LIMIT);
        return warren;
    }

    @Test
    void without_a_journal_the_new_broker_is_still_reported() throws Exception {
        runOnce(warehouse.stock().set("messaging.topology.journal", false));
        warehouse.moveToNewBroker();

        Warren moved = warehouse.start(warehouse.stock().set("messaging.topology.journal", false));

        assertThat(awaitGap(moved, Cause.NEW_BROKER).unknown()).anyMatch(it -> it.contains("journal is off"));
        warehouse.awaitExchanges(4);
        assertThat(moved.health().get("gap")).asString().contains("journal is off");
        moved.close();

        Warren expectingJournal = warehouse.start(warehouse.stock().set("messaging.topology.declare", false));
        await().untilAsserted(() -> assertThat(expectingJournal.health().get("gap"))
                .asString()
                .contains("The last comparison failed", "events.journal"));
    }

    @Test
    void a_journal_that_is_too_short_delivers_what_it_has_and_leaves_the_gap_open() throws Exception {
        runOnce(warehouse.stock());
        warehouse.moveToNewBroker();
        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        channel.queueDeclare(
                "events.journal",
                true,
                false,
                false,
                Map.of(
                        "x-queue-type",
                        "stream",
                        "x-max-length-bytes",
                        // Several times the last four events, which the retention must not drop.
                        15_000,
                        "x-stream-max-segment-size-bytes",
                        1_000));
        var published = new AtomicInteger();
        // A consumer gets nothing if the broker deletes the segment at which it starts.
        await().ignoreException(IOException.class).until(() -> {
            warehouse.publish(pallets(published.incrementAndGet() + "-", 4));
            return JournalScan.first(channel.getConnection()) > 0;
        });

        Warren moved = warehouse.start(warehouse.stock());

        await().until(warehouse::done, it -> it.contains(published + "-3"));
        warehouse.awaitExchanges(4);
        assertThat(warehouse.done()).doesNotContain("1-0").doesNotHaveDuplicates();
        assertThat(moved.health().get("gap")).asString().contains("has dropped its entries");
    }
}
