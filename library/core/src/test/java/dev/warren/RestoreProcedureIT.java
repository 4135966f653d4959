package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Warehouse.Arrived;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.recovery.QueueReport;
import dev.warren.messaging.recovery.RecoveryPeriod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the manual's procedures need: the facts for a purge, periods for some types, and a true audit log. */
@Tag("slow")
class RestoreProcedureIT {
    private static final Set<String> OWN = Set.of("stock.counted.v1");
    private static final Set<String> OTHERS = Set.of("pallet.arrived.v1");
    private static final String AUDIT = "select action || ' ' || actor from warren_console_audit order by at";

    @Event("stock.counted.v1")
    record Counted(String name) {}

    @Event(value = "stock.signed.v1", journal = false)
    record Signed(String name) {}

    /** A consumer's own class need not repeat the publisher's {@code journal = false}. */
    @Event("stock.signed.v1")
    record SignedCopy(String name) {}

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final Instant began = Instant.now();

    RestoreProcedureIT() throws Exception {}

    private WarrenBuilder stock() {
        return warehouse
                .stock()
                .on(Counted.class, (it, transaction) -> Workshop.store(transaction, it.name()))
                .handler(
                        "signatures",
                        Signed.class,
                        handler -> handler.transactional((it, transaction) -> Workshop.store(transaction, it.name())));
    }

    /** Publishes while the consumer is stopped. */
    private void publish(Object... events) throws Exception {
        try (Warren office = warehouse.start(Warren.service("office")
                .database(warehouse.newDatabase())
                .broker(warehouse.vhost.amqpUri().toString())
                .publishes(Counted.class, Signed.class))) {
            for (Object event : events) {
                office.transact(it -> {
                    office.publish(it, event);
                    return event;
                });
            }
            office.awaitIdle(Await.LIMIT);
        }
    }

    private void purge() throws Exception {
        warehouse.add(new BrokerSetup(warehouse.vhost)).channel().queuePurge("stock.events");
    }

    private RecoveryPeriod untilNow() {
        return new RecoveryPeriod(began, Instant.now());
    }

    @Test
    void a_purge_and_two_periods_leave_out_only_the_undone_events() throws Exception {
        warehouse.start(stock()).close();
        publish(new Counted("backlog"), new Signed("signed"));
        Instant snapshot = Instant.now();
        publish(new Counted("undone"));
        warehouse.publish(new Arrived("later"));

        List<QueueReport> queues = stock().inspectQueues();
        assertThat(queues)
                .map(QueueReport::toString)
                .satisfiesExactly(
                        it -> assertThat(it)
                                .startsWith("MAY PURGE stock.events [pallet.arrived.v1, stock.counted.v1]: 3 messages"),
                        it -> assertThat(it)
                                .startsWith("KEEP stock.handler.signatures.events")
                                .endsWith("does not keep stock.signed.v1"));
        purge();
        Warren warren = warehouse.start(stock());
        var untilSnapshot = new RecoveryPeriod(queues.getFirst().oldest().minusSeconds(1), snapshot);
        assertThat(warren.recovery().forecast(untilNow(), OTHERS).warnings())
                .contains("Events that stock would get: 1");
        warren.recovery().recover(untilSnapshot, OWN, "alice");
        warren.recovery().recover(untilNow(), OTHERS, "alice");
        warren.awaitIdle(Await.LIMIT);

        assertThat(warehouse.done()).containsExactlyInAnyOrder("backlog", "signed", "later");
        assertThat(stock().inspectQueues()).allMatch(it -> it.toString().endsWith("stop the service first"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> warren.recovery().recover(untilNow(), Set.of(), "alice"))
                .withMessageContaining("was empty");
    }

    @Test
    void a_queue_is_kept_unless_the_journal_has_each_type_and_its_first_message() throws Exception {
        WarrenBuilder stock = warehouse.stock().on(SignedCopy.class, (it, transaction) -> {});
        warehouse.start(stock).close();
        warehouse.publish(new Arrived("a"));
        publish(new Signed("signed"));
        assertThat(stock.inspectQueues().getFirst().reasonsToKeep())
                .containsExactly(
                        "The journal lacks 1 of its messages", "The journal has no recent event of stock.signed.v1");

        var channel = warehouse.add(new BrokerSetup(warehouse.vhost)).channel();
        channel.queueDelete("events.journal");
        assertThat(warehouse.stock().inspectQueues()).singleElement().matches(it -> !it.mayPurge());
        channel.queueDeclare("events.journal", true, false, false, Map.of("x-queue-type", "stream"));
        assertThat(warehouse.stock().inspectQueues().getFirst().reasonsToKeep())
                .contains("The journal lacks 2 of its messages");
    }

    @Test
    void the_period_until_the_snapshot_delivers_what_a_slow_non_transactional_handler_has_published() throws Exception {
        WarrenBuilder stock = warehouse
                .service()
                .publishes(Counted.class)
                .on(Counted.class, (it, transaction) -> Workshop.store(transaction, it.name()))
                .handler(
                        Arrived.class,
                        it -> it.nonTransactionalWithWarren((event, message, warren) -> warren.transact(transaction -> {
                            warren.publish(transaction, new Counted(event.pallet()));
                            return event;
                        })));
        try (Warren before = warehouse.start(stock)) {
            warehouse.publish(new Arrived("a"));
            warehouse.awaitDone(1);
            before.awaitIdle(Await.LIMIT);
        }
        // As in a snapshot in which the handler has ended late, and its event is still queued.
        Instant published = Instant.now();
        await().until(() -> Instant.now().isAfter(published.plusMillis(200)));
        warehouse.execute("""
                delete from done;
                delete from inbox where message_id = (select message_id from inbox order by 1 desc limit 1);
                update inbox set handled_at = now()""");
        RecoveryPeriod untilSnapshot = untilNow();
        Warren warren = warehouse.start(stock);

        assertThat(warren.recovery().forecast(untilSnapshot).matching()).isZero();
        assertThat(warren.recovery().forecast(untilNow(), OWN).matching()).isZero();
        warren.recovery().recover(untilSnapshot, OWN, "alice");
        await().until(() -> warehouse.done().equals(List.of("a")));
    }

    @Test
    void the_audit_log_has_the_outcome_of_each_run() throws Exception {
        warehouse.start(stock()).close();
        warehouse.publish(new Arrived("a"));
        purge();
        Warren warren = warehouse.start(stock());

        warehouse.execute("alter table outbox add constraint refused check (routing_key <> 'stock.events')");
        assertThatThrownBy(() -> warren.recovery().recover(untilNow(), "alice")).hasMessageContaining("refused");
        warehouse.execute("alter table outbox drop constraint refused");
        warren.recovery().recover(untilNow(), "bob");

        assertThat(warehouse.texts(AUDIT))
                .containsExactly("RECOVERED alice", "RECOVERY_FAILED alice", "RECOVERED bob", "RECOVERY_COMPLETED bob");
    }

    @Test
    void a_period_parks_only_the_redrives_of_its_handler_and_types() throws Exception {
        Warren.Handler<Object> failing = (it, transaction) -> {
            throw new NonRetryableException("always");
        };
        Warren warren = warehouse.start(warehouse
                .service()
                .on(Arrived.class, failing)
                .on(Counted.class, failing)
                .handler("export", Arrived.class, it -> it.transactional(failing)));
        warehouse.publish(new Arrived("a"));
        publish(new Counted("b"));
        String parked = "select handler || ' ' || type from dead_letters where status = 'PARKED'";
        await().until(() -> warehouse.texts(parked).size() == 3);
        warehouse.execute("update dead_letters set status = 'REDRIVEN'");

        warren.recovery().recover(new RecoveryPeriod(began, Instant.now(), "stock"), OTHERS, "alice");
        assertThat(warehouse.texts(parked)).containsExactly("stock pallet.arrived.v1");
        warren.recovery().recover(untilNow(), "alice");
        assertThat(warehouse.texts(parked)).hasSize(3);
    }
}
