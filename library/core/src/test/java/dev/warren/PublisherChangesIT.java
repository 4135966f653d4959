package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.publish.WireProperties;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A consumer whose publisher sends another version than it knows, or no order where it needs one. */
@Tag("slow")
class PublisherChangesIT {

    @Event("sales.ordered.v1")
    record OrderedV1(String order) {}

    @Event("sales.ordered.v2")
    record Ordered(String order, String channel) {}

    @Event("sales.ordered.v4")
    record OrderedV4(String order) {}

    @Event("sales.paid.v1")
    record Paid(String order) {}

    @Event(value = "sales.paid.v1", ordered = true)
    record PaidInOrder(String order) {}

    @Event(value = "sales.booked.v1", ordered = true)
    record BookedV1(String account, int number) {}

    @Event(value = "sales.booked.v2", ordered = true)
    record Booked(String account, int number) {}

    private final Workshop workshop = new Workshop();
    private final HikariDataSource salesDatabase = Migrated.pool();
    private final Warren sales = Warren.service("sales")
            .database(salesDatabase)
            .broker(workshop.vhost.amqpUri().toString())
            .publishes(OrderedV1.class, Ordered.class, OrderedV4.class, Paid.class, BookedV1.class, Booked.class)
            .start();

    PublisherChangesIT() throws Exception {}

    @AfterEach
    void stop() throws InterruptedException {
        sales.close();
        salesDatabase.close();
        workshop.close();
    }

    private void send(Object... events) throws Exception {
        sales.transact(transaction -> {
            for (Object event : events) {
                sales.publish(transaction, event);
            }
            return events;
        });
        sales.awaitIdle(Await.LIMIT);
    }

    private WarrenBuilder oldConsumer() {
        return workshop.service()
                .handler("ledger", OrderedV1.class, it -> it.transactional((old, t) -> Workshop.store(t, old.order())));
    }

    /** Spares the minute for which an unknown type waits for a newer instance. Returns the number of dead letters. */
    private int endPostponements() throws SQLException {
        for (var row : Sql.select(
                workshop.database,
                "select id, properties from outbox where said_at > now()",
                it -> Map.entry(it.id("id"), WireProperties.read(it.bytes("properties"))))) {
            byte[] properties = WireProperties.write(Headers.with(row.getValue(), FailedMessages.POSTPONED, 99));
            Sql.transact(
                    workshop.database,
                    it -> Sql.update(it, "update outbox set properties = ? where id = ?", properties, row.getKey()));
        }
        return workshop.texts("select id from dead_letters").size();
    }

    @Test
    void the_next_version_is_parked_and_can_be_redriven_after_the_upgrade() throws Exception {
        Warren old = workshop.start(oldConsumer());
        send(new OrderedV1("chair"));
        send(new Ordered("chair", "web"));
        await().until(() -> endPostponements() == 1);
        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("an upcast for this version").doesNotContain("unbind");
        old.close();

        Warren upgraded = workshop.start(oldConsumer()
                .handler(
                        "ledger",
                        Ordered.class,
                        it -> it.transactional((event, t) -> Workshop.store(t, event.channel()))));
        upgraded.deadLetters().redrive(letter.id(), false, "operator");
        upgraded.awaitIdle(Await.LIMIT);

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("chair", "web"));
        upgraded.deadLetters().find(letter.id());
        assertThat(workshop.texts("select status from dead_letters")).containsExactly("HANDLED");
    }

    @Test
    void each_handler_parks_a_version_that_it_lacks_unless_its_own_was_sent_too() throws Exception {
        workshop.start(workshop.service()
                .on(OrderedV1.class, (old, t) -> Workshop.store(t, "invoice " + old.order()))
                .handler(
                        "mail",
                        Ordered.class,
                        it -> it.transactional((event, t) -> Workshop.store(t, "mail " + event.order()))));

        send(new OrderedV1("both"), new Ordered("both", "web"));
        await().until(() -> skipped() == 2);
        send(new OrderedV1("old"), new Ordered("new", "web"), new OrderedV4("future"));
        await().until(() -> endPostponements() == 4);

        assertThat(workshop.texts("select handler || ' ' || type from dead_letters"))
                .containsExactlyInAnyOrder(
                        "workshop sales.ordered.v2",
                        "workshop sales.ordered.v4",
                        "workshop/mail sales.ordered.v1",
                        "workshop/mail sales.ordered.v4");
        assertThat(workshop.done()).containsExactlyInAnyOrder("invoice both", "mail both", "invoice old", "mail new");
    }

    @Test
    void a_message_whose_routing_key_only_resembles_a_version_is_skipped() throws Exception {
        workshop.start(oldConsumer());

        var broker =
                workshop.vhost.admin().connections(workshop.vhost.host(), workshop.vhost.port(), workshop.vhost.name());
        try (var connection = broker.newConnection()) {
            connection.createChannel().basicPublish("sales.events", "sales.ordered.eu", null, new byte[] {'{', '}'});
            await().until(() -> skipped() == 1);
        }

        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void a_version_that_is_sent_together_with_the_consumed_one_is_skipped() throws Exception {
        Warren old = workshop.start(oldConsumer());

        send(new OrderedV1("chair"), new Ordered("chair", "web"), new Ordered("table", "web"), new OrderedV1("table"));

        await().until(() -> skipped() == 2);
        old.awaitIdle(Await.LIMIT);
        assertThat(workshop.done()).containsExactlyInAnyOrder("chair", "table");
    }

    @Test
    void an_older_version_is_parked_if_the_stopped_release_may_have_skipped_the_newer_one() throws Exception {
        workshop.start(workshop.service().on(OrderedV1.class, (old, t) -> {})).close();
        send(new OrderedV1("chair"), new Ordered("chair", "web"));
        workshop.execute("update warren_instances set removed_before = now()");
        workshop.start(workshop.service().on(Ordered.class, (event, t) -> {}));

        await().until(() -> endPostponements() > 0);

        assertThat(workshop.texts("select type from dead_letters")).containsExactly("sales.ordered.v1");
    }

    @Test
    void an_upcast_handles_an_event_that_is_sent_in_both_versions_once_and_parks_nothing() throws Exception {
        workshop.start(billsNewVersion().upcast(OrderedV1.class, Ordered.class, old -> new Ordered(old.order(), "")));

        send(new OrderedV1("chair"), new Ordered("chair", "web"), new Ordered("table", "web"), new OrderedV1("table"));

        await().until(() -> skipped() == 2 && workshop.done().size() == 2);
        assertThat(workshop.done()).containsExactlyInAnyOrder("chair", "table");
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void an_upcast_parks_the_newer_versions_of_a_subject_if_one_has_no_counterpart() throws Exception {
        var billed = new CopyOnWriteArrayList<String>();
        workshop.start(workshop.service()
                .on(Ordered.class, (event, t) -> billed.add(event.order()))
                .upcast(OrderedV1.class, Ordered.class, old -> new Ordered(old.order(), "")));

        send(new OrderedV1("even"), new Ordered("even", "web"), new OrderedV1("even"), new Ordered("even", "phone"));
        send(new Ordered("uneven", "web"), new OrderedV1("uneven"), new Ordered("uneven", "phone"));

        assertThat(workshop.awaitDeadLetters(2)).allMatch(it -> it.reason().contains("has not paired"));
        await().until(() -> skipped() == 2 && billed.size() == 3);
        assertThat(billed).containsExactlyInAnyOrder("even", "even", "uneven");
    }

    @Test
    void ordered_events_stay_in_order_while_an_upcast_skips_their_second_copies() throws Exception {
        workshop.start(workshop.service()
                .upcast(BookedV1.class, Booked.class, old -> new Booked(old.account(), old.number()))
                .on(Booked.class, (booked, transaction) -> {
                    if (booked.number() == 1 && transaction.message().attempt() == 1) {
                        throw new IllegalStateException("the later events are held until the retry");
                    }
                    Workshop.store(transaction, booked.account() + booked.number());
                }));

        send(new BookedV1("a", 1), new Booked("a", 1));
        send(new Booked("a", 2), new BookedV1("a", 2));
        send(new Booked("a", 3));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("a1", "a2", "a3"));
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void a_newer_version_whose_older_one_was_skipped_can_be_redriven_after_an_upcast_is_added() throws Exception {
        Warren failing = workshop.start(workshop.service().on(Ordered.class, (event, t) -> {
            throw new NonRetryableException("not yet");
        }));
        send(new OrderedV1("chair"), new Ordered("chair", "web"));
        await().until(() -> skipped() == 1);
        var letter = workshop.awaitDeadLetters(1).getFirst();
        failing.close();

        Warren upcasting = workshop.start(
                billsNewVersion().upcast(OrderedV1.class, Ordered.class, old -> new Ordered(old.order(), "")));
        upcasting.deadLetters().redrive(letter.id(), false, "operator");

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("chair"));
    }

    @Test
    void two_releases_do_not_each_handle_their_version_of_one_event() throws Exception {
        workshop.start(workshop.service().on(OrderedV1.class, (old, t) -> Workshop.store(t, old.order())));
        workshop.start(billsNewVersion());

        send(new OrderedV1("chair"), new Ordered("chair", "web"));

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("also sent as sales.ordered.v1");
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("chair"));
    }

    @Test
    void a_backlog_of_the_newer_version_is_parked_if_the_stopped_release_handled_the_older() throws Exception {
        workshop.start(workshop.service().on(OrderedV1.class, (old, t) -> {})).close();
        send(new OrderedV1("chair"), new Ordered("chair", "web"));

        workshop.start(billsNewVersion());

        assertThat(workshop.awaitDeadLetters(1).getFirst().reason()).contains("also sent as sales.ordered.v1");
    }

    private WarrenBuilder billsNewVersion() {
        return workshop.service().on(Ordered.class, (event, t) -> Workshop.store(t, event.order()));
    }

    @Test
    void a_follow_up_is_not_taken_for_a_version_of_its_cause() throws Exception {
        workshop.start(workshop.service()
                .publishes(Ordered.class)
                .upcast(OrderedV1.class, Ordered.class, old -> new Ordered(old.order(), "first"))
                .on(Ordered.class, (event, transaction) -> {
                    Workshop.store(transaction, event.channel());
                    if (event.channel().equals("first")) {
                        transaction.publish(new Ordered(event.order(), "second"));
                    }
                }));

        send(new OrderedV1("chair"));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("first", "second"));
    }

    @Test
    void after_the_upgrade_an_ordered_event_waits_for_a_postponed_version_but_not_for_a_skipped_one() throws Exception {
        Warren old = workshop.start(workshop.service().on(BookedV1.class, (booked, transaction) -> {}));
        send(new BookedV1("both", 1), new Booked("both", 1));
        await().until(() -> skipped() == 1);
        send(new Booked("new", 1));
        await().until(() ->
                !workshop.texts("select type from warren_waiting_events").isEmpty());
        old.close();
        String postpone =
                "update outbox set said_at = said_at + interval '%1$s', claimed_at = claimed_at + interval '%1$s'";
        workshop.execute(postpone.formatted("1 hour"));

        workshop.start(workshop.service()
                .on(
                        Booked.class,
                        (booked, transaction) -> Workshop.store(transaction, booked.account() + booked.number())));
        send(new Booked("new", 2), new Booked("both", 2));
        await().until(() -> workshop.done().contains("both2"));
        workshop.execute("update outbox set said_at = now(), claimed_at = now() where said_at > now()");

        await().untilAsserted(() -> assertThat(workshop.done()).hasSize(3).containsSubsequence("new1", "new2"));
    }

    private double skipped() {
        return workshop.meters.get("warren.messages.duplicate").counter().count();
    }

    @Test
    void the_stored_events_name_each_other_too() throws Exception {
        Instant later = Instant.now().plus(Duration.ofDays(1));
        sales.transact(it -> List.of(
                sales.publishAt(later, it, new Ordered("chair", "web")),
                sales.publishAt(later, it, new OrderedV1("chair")),
                sales.publishAt(later, it, new Ordered("table", "web"))));

        assertThat(Sql.select(
                        salesDatabase,
                        "select properties from outbox",
                        row -> VersionsHeader.read(WireProperties.read(row.bytes("properties")))
                                .size()))
                .containsExactlyInAnyOrder(2, 2, 1);
    }

    @Test
    void a_further_event_ends_the_pairing_of_the_stored_ones() throws Exception {
        Instant later = Instant.now().plus(Duration.ofDays(1));
        sales.transact(it -> List.of(
                sales.publishAt(later, it, new OrderedV1("even")),
                sales.publishAt(later, it, new Ordered("even", "web")),
                sales.publishAt(later, it, new OrderedV1("uneven")),
                sales.publishAt(later, it, new Ordered("uneven", "web")),
                sales.publishAt(later, it, new OrderedV1("uneven"))));

        List<Boolean> paired = Sql.select(
                salesDatabase,
                "select properties from outbox",
                row -> VersionsHeader.isPaired(WireProperties.read(row.bytes("properties"))));
        assertThat(paired).containsExactlyInAnyOrder(true, true, false, false, false);
    }

    @Test
    void stored_versions_are_paired_only_if_their_shared_fields_are_equal() throws Exception {
        Instant later = Instant.now().plus(Duration.ofDays(1));
        sales.transact(it -> List.of(
                sales.publishAt(later, it, new BookedV1("same", 1)),
                sales.publishAt(later, it, new Booked("same", 1)),
                sales.publishAt(later, it, new BookedV1("different", 1)),
                sales.publishAt(later, it, new Booked("different", 2))));

        List<Boolean> paired = Sql.select(
                salesDatabase,
                "select properties from outbox",
                row -> VersionsHeader.isPaired(WireProperties.read(row.bytes("properties"))));
        assertThat(paired).containsExactlyInAnyOrder(true, true, false, false);
    }

    @Test
    void an_event_that_only_the_consumer_orders_is_parked_unless_it_is_delayed_or_older() throws Exception {
        workshop.start(workshop.service().on(PaidInOrder.class, (paid, t) -> {}))
                .close();
        send(new Paid("queued at the upgrade"));
        workshop.execute("update ordered_types set required_since = now()");
        Warren warren =
                workshop.start(workshop.service().on(PaidInOrder.class, (paid, t) -> Workshop.store(t, paid.order())));

        sales.transact(it -> sales.publishAt(Instant.now(), it, new Paid("delayed")));
        send(new Paid("unordered"));

        var letter = workshop.awaitDeadLetters(1).getFirst();
        assertThat(letter.reason()).contains("Set ordered = true on the publisher's class");
        await().untilAsserted(() ->
                assertThat(workshop.done()).containsExactlyInAnyOrder("queued at the upgrade", "delayed"));
        warren.deadLetters().redrive(letter.id(), false, "operator");
        await().until(() -> workshop.done().contains("unordered"));
    }
}
