package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.Together;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.load.Load;
import dev.warren.system.restore.AfterRestore;
import dev.warren.system.restore.RestoredShop;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site;
import dev.warren.system.topology.Listeners;
import dev.warren.system.topology.SavedListeners;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The disk of the database is lost, and the system comes back from a backup with after-restore. In the backup an order waits
 * for every service, and what it waits for was in a queue.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@BesideTheSharedRig
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class RestoreIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    /** The journal tells of two pasts, or of none: what was said cannot be compared with what is there. */
    private static final Set<Invariant> TOLD_BY_EVENTS = EnumSet.of(Invariant.I3, Invariant.I4);

    private static final List<String> SERVICES =
            List.of("order-service", "user-service", "payment-service", "notification-service");

    private static final Instant start = Instant.now();

    private static Rig rig;
    private static Load load;
    private static Backup backup;
    private static Instant backedUp;
    private static Path savedListeners;

    /** Confirmed before the backup; its mail was sent after it. */
    private static String confirmed;

    /** Cancelled before the backup, as the only one; its credit was released after it. */
    private static String cancelled;

    /** Accepted after the backup. */
    private static final Set<String> lost = new HashSet<>();

    @BeforeAll
    static void back_up_while_an_order_waits_for_every_service() throws Exception {
        var site = Site.ofTest("restore").with(SharedRig.SLOWER_HEARTBEATS).with(SharedRig.NO_CDS_DUMP);
        rig = Rig.at(site);
        savedListeners = site.folder().resolve(SavedListeners.FILE);
        rig.start();
        load = new Load(rig.edge("order-service"));
        await().atMost(SOON)
                .until(() -> ask("notification-service", "select user_id from recipients")
                        .containsAll(load.users()));
        rig.service("notification-service").pause();
        confirmed = place("CONFIRMED");
        rig.service("payment-service").pause();
        place("CREDIT_RESERVED");
        rig.service("user-service").pause();
        place("PLACED");
        cancelled = place("PLACED");
        rig.edge("order-service").post("/orders/" + cancelled + "/cancel").expect(202);
        await().atMost(SOON)
                .until(() -> ask("order-service", "select id from outbox").isEmpty());
        var meanwhile = load.begin(32, 4);
        backup = Backup.of(rig.database(), site.folder().resolve("backup"));
        backedUp = Instant.now();
        meanwhile.all();
        rig.services().forEach(ServiceProcess::resume);
        place("CONFIRMED");
        assertThat(new Quiescence(rig.live(), Broker.FIGURES_AGE).await(SOON)).isEmpty();
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    @Test
    @Order(1)
    void nothing_changes_while_a_service_runs() throws Exception {
        assertThatThrownBy(() -> afterRestore(backedUp)).hasMessageContainingAll("STILL_RUNNING", "user-service");
        assertThat(ask("order-service", "select restored_at from restores")).isEmpty();
    }

    @Test
    @Order(2)
    void while_the_broker_lives() throws Exception {
        loseTheDisk();
        assertThatThrownBy(() -> afterRestore(start.minusSeconds(600))).hasMessageContaining("NOT_RESTORED");
        // As in a backup of a release without markers.
        ask("user-service", "delete from warren_markers returning service");
        ask("user-service", "delete from warren_subscriptions returning service");

        // The lost orders were placed before this time, so only their absence from the database shows them.
        Instant tooLate = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        assertThat(afterRestore(tooLate))
                .anyMatch(it -> it.matches("Removed [1-9].* in user-service.events."))
                .anyMatch(it -> it.contains("from %s to".formatted(tooLate.minusSeconds(600))) && it.contains("export"))
                .noneMatch(it -> it.contains("publishes its own again"));
        afterRestore(tooLate);
        assertThat(ask("payment-service", "select restored_at from restores"))
                .hasSize(1)
                .isEqualTo(ask("order-service", "select restored_at from restores"));
        rig.start();

        assertThat(wrong()).isEmpty();
        awaitNoGaps();
    }

    /** Comes last, as the journal is lost. */
    @Test
    @Order(3)
    void with_a_new_broker() throws Exception {
        ManagementApi admin = rig.broker().admin();
        String vhost = rig.broker().vhost();
        var listeners = new Listeners(admin, rig.broker().administrator());
        String password =
                listeners.add("points", Set.of("order.confirmed.v1"), false).orElseThrow();
        SavedListeners.save(admin, vhost, savedListeners);
        loseTheDisk();
        // Here, because another start of the services would make the test much slower.
        long emails = emailsAbout(confirmed);
        prepareOnlyNotificationService();
        admin.deleteUser("points.listener");
        admin.deleteVhost(vhost);
        admin.createVhost(vhost);
        rig.broker().importDefinitions();
        letTheDeadlinesPassDuringTheOutage();

        afterRestore(backedUp);
        rig.start();

        assertThat(wrong()).isEmpty();
        assertThat(emailsAbout(confirmed)).isPositive().isEqualTo(emails);
        awaitNoGaps();
        var asListener = rig.broker().administrator().clone();
        asListener.setUsername("points.listener");
        asListener.setPassword(password);
        try (var connection = asListener.newConnection();
                var channel = connection.createChannel()) {
            var received = new ConcurrentLinkedQueue<String>();
            channel.basicConsume(
                    "points.listener",
                    true,
                    (tag, it) -> received.add(it.getProperties().getMessageId()),
                    tag -> {});
            String confirmation =
                    "select event_id from order_events where order_id = '%s' and type = 'order.confirmed.v1'";
            List<String> ids = ask("order-service", confirmation.formatted(confirmed));
            assertThat(ids).hasSize(1);
            await().until(() -> received.containsAll(ids));
        } finally {
            listeners.remove("points");
        }
    }

    private static void prepareOnlyNotificationService() throws Exception {
        // As in a backup of an earlier release.
        try (Connection database = rig.database().connect("notification-service");
                Statement statement = database.createStatement()) {
            statement.execute("""
                    drop table sent_before_restore;
                    alter table notifications drop column details;
                    delete from service_schema_history where script ~ '^V01[45]__'""");
        }
        assertThat(afterRestore(backedUp, "notification-service")).anyMatch(it -> it.endsWith("not sent again."));
        assertThat(ask("payment-service", "select restored_at from restores")).isEmpty();
    }

    /** The outage has lasted an hour, and each waiting order had a millisecond left when it began. */
    private static void letTheDeadlinesPassDuringTheOutage() throws SQLException {
        assertThat(ask("order-service", """
                        with outage as (update publishing set last_at = last_at - interval '1 hour' returning last_at)
                        update orders set deadline = last_at + interval '1 millisecond'
                        from outage where deadline is not null returning id""")).isNotEmpty();
    }

    private static long emailsAbout(String order) {
        return rig.live().mails().get().stream()
                .filter(it -> order.equals(String.valueOf(it.order())))
                .count();
    }

    private static List<String> afterRestore(Instant restoredTo, String... only) throws Exception {
        var databases = new HashMap<String, RestoredShop.Database>();
        SERVICES.forEach(it -> databases.put(it, () -> rig.database().connect(it)));
        var shop = new RestoredShop(
                rig.broker().admin(), rig.broker().administrator(), databases, Optional.of(savedListeners));
        var report = new ArrayList<String>();
        new AfterRestore(shop, restoredTo, report::add).run(Set.of(only));
        return report;
    }

    private static void awaitNoGaps() {
        for (String service : SERVICES) {
            await().until(() -> !rig.edge(service).text("/health").matches("(?s).*\"(gap|suspectedGap)\".*"));
        }
    }

    /** Puts the backup in its place; the services are stopped then. */
    private static void loseTheDisk() throws Exception {
        rig.service("user-service").stop();
        // Waits in a queue, and nobody will know it.
        place("PLACED");
        lost.addAll(ask("order-service", "select id from orders"));
        String provider = ask("payment-service", "select json_agg(entry) from simulated_provider_ledger entry")
                .getFirst();
        rig.database().kill();
        Together.run(rig.services().stream().filter(ServiceProcess::isAlive).map(service -> service::stop));
        backup.restore();
        rig.database().start();
        // A real provider keeps its books elsewhere.
        ask("payment-service", """
                insert into simulated_provider_ledger
                select * from json_populate_recordset(null::simulated_provider_ledger, '%s')
                on conflict do nothing returning key""".formatted(provider));
        ask("order-service", "select id from orders").forEach(lost::remove);
    }

    /**
     * Expects every order to end as it should, new ones too.
     *
     * @return what is wrong in the books then, but for the money of lost orders, which is still at the provider
     */
    private static List<String> wrong() throws Exception {
        place("CONFIRMED");
        await().atMost(SOON)
                .until(() -> ask("order-service", "select restored_at from restores where resent_at is null")
                        .isEmpty());
        var system = rig.live();
        assertThat(new Quiescence(system, Broker.FIGURES_AGE).await(SOON)).isEmpty();
        assertThat(ask("order-service", "select id from orders where status = 'CANCELLED'"))
                .containsExactly(cancelled);
        var all = new Collector(system, Limits.DEFAULT, Interference.NONE).collect(Optional.empty(), Optional.empty());
        var unsaid = new Traffic(
                Map.of(),
                List.of(),
                Map.of(),
                all.traffic().outboxes(),
                all.traffic().parked(),
                List.of());
        var books = new Evidence(
                all.takenAt(),
                all.limits(),
                Optional.empty(),
                all.books(),
                unsaid,
                all.broker(),
                Optional.empty(),
                all.instances(),
                Optional.empty());
        return Checker.check(books).stream()
                .filter(violation -> !TOLD_BY_EVENTS.contains(violation.invariant()))
                .map(Violation::which)
                .filter(which -> lost.stream().noneMatch(order -> which.equals("capture-" + order)))
                .toList();
    }

    private static String place(String status) throws Exception {
        String order = load.place();
        await().atMost(SOON)
                .until(() -> ask("order-service", "select status from orders where id = '%s'".formatted(order))
                        .contains(status));
        return order;
    }

    private static List<String> ask(String service, String sql) throws SQLException {
        try (Connection database = rig.database().connect(service);
                Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            var answer = new ArrayList<String>();
            while (rows.next()) {
                answer.add(rows.getString(1));
            }
            return answer;
        }
    }
}
