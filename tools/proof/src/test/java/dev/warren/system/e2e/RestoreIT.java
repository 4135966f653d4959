package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.NeedsLocalNode;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.Together;
import dev.warren.notifications.NotificationService;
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
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.Replay;
import dev.warren.system.replay.Selection;
import dev.warren.system.replay.Target;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site;
import dev.warren.users.UserService;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The disk of the database is lost, and the system comes back from a backup by the steps of docs/operations/backup.md. In the backup an order waits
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
        var meanwhile = load.begin(100, 4);
        backup = Backup.of(rig.database(), site.folder().resolve("backup"));
        backedUp = Instant.now();
        meanwhile.all();
        rig.services().forEach(ServiceProcess::resume);
        place("CONFIRMED");
        // An email that is still queued for a lost order would be sent, as the manual states.
        assertThat(new Quiescence(rig.live(), Broker.FIGURES_AGE).await(SOON)).isEmpty();
    }

    @AfterAll
    static void stop() {
        rig.close();
    }

    @Test
    @Order(1)
    void while_the_broker_lives() throws Exception {
        loseTheDisk();
        RabbitAdmin admin = rig.broker().admin();
        String vhost = rig.broker().vhost();
        admin.queues(vhost).stream()
                .filter(queue -> queue.name().matches("(order|user|payment)-service[.]events"))
                .forEach(queue ->
                        admin.delete("queues/%s/%s/contents".formatted(RabbitAdmin.encoded(vhost), queue.name())));
        rig.start();
        resend();
        var administrator = rig.broker().administrator();
        var mails = new Replay(
                administrator,
                new JournalSource(administrator, start),
                Selection.between(start, backedUp),
                new Target(NotificationService.PARTICIPANT, true));
        mails.tell(told -> {});
        var confirmations = new Replay(
                administrator,
                new JournalSource(administrator, start),
                new Selection(start, backedUp, Set.of("order.confirmed.v1"), Optional.empty()),
                new Target(UserService.PARTICIPANT, true));
        assertThat(confirmations.tell(told -> {}).told()).isPositive();
        assertThat(wrong()).isEmpty();

        // Without the statement of step 4, the lost orders wait for an operator and are not charged.
        for (String service : List.of("user-service", "payment-service")) {
            // If the backup has the latest marker, only the comparison with the journal finds the gap, after 30 s.
            await().untilAsserted(() ->
                    assertThat(rig.edge(service).text("/health")).containsAnyOf("RESTORED: ", "DATABASE_RESTARTED: "));
            assertThat(ask(service, "select gap_approved_by from warren_markers"))
                    .containsOnlyNulls();
        }
        dismissGaps();
        awaitNoGaps();
        assertThat(wrong()).isEmpty();
    }

    /** Comes last, as the journal is lost. */
    @Test
    @Order(2)
    void with_a_new_broker() throws Exception {
        loseTheDisk();
        String vhost = rig.broker().vhost();
        rig.broker().admin().deleteVhost(vhost);
        rig.broker().admin().createVhost(vhost);
        rig.broker().importDefinitions();
        dismissGaps();
        rig.start();
        resend();
        assertThat(wrong()).containsExactly("ORDER_CONFIRMED of order " + confirmed);
        awaitNoGaps();
    }

    private static void dismissGaps() throws SQLException {
        for (String service : SERVICES) {
            ask(service, "update warren_markers set ignored_until = now() returning service");
        }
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

    private static void resend() throws Exception {
        for (String order : ask("order-service", """
                select id from orders where deadline is not null or outstanding <> 'NOTHING'""")) {
            // 409: it has come to its end meanwhile.
            assertThat(rig.edge("order-service")
                            .post("/orders/" + order + "/resend")
                            .status())
                    .isIn(202, 409);
        }
    }

    /**
     * Expects every order to end as it should, new ones too.
     *
     * @return what is wrong in the books then, but for the money of lost orders, which is still at the provider
     */
    private static List<String> wrong() throws Exception {
        place("CONFIRMED");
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
