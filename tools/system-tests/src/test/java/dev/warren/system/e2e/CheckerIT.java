package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Break;
import dev.warren.system.check.Call;
import dev.warren.system.check.Checker;
import dev.warren.system.check.ClientHistory;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Collector;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.check.collect.PartialEvidence;
import dev.warren.system.check.collect.Quiescence;
import dev.warren.system.check.collect.Settled;
import dev.warren.system.check.collect.Shares;
import dev.warren.system.check.collect.Usage;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The evidence of a running system is whole, and what is broken in it, or in the system itself, is told. */
@ExtendWith(SharedRig.class)
@Order(SharedRig.FIRST)
@Tag("slow")
class CheckerIT {

    private static final Duration REST = Duration.ofSeconds(90);

    @TempDir
    private static Path folder;

    private static Rig rig;
    private static LiveSystem system;
    private static Usage baseline;
    private static List<Call> calls;
    private static Evidence healthy;

    @BeforeAll
    static void run_some_orders(Rig untouched) throws IOException {
        rig = untouched;
        system = rig.live();
        var file = folder.resolve("history.jsonl");
        try (var history = ClientHistory.create(file)) {
            var client = new Client(rig.edge("order-service"), history);
            UUID rich = register("Ada", "ada.checked@example.com", "1000.00");
            UUID poor = register("Paul", "paul.checked@example.com", "10.00");
            client.place(rich, "1.00", "pm_card_visa");
            rest();
            // The channel that reads these depths is opened up to five seconds after the start.
            for (var service : rig.services()) {
                await().until(() -> !Double.isNaN(service.metric("warren_queue_messages[{].*")));
            }
            // payment-service opens its channel for replies when it is first asked for an order's shipping hold.
            rig.edge("order-service").read("/orders?status=CONFIRMED&fulfilled=false");
            // The broker reports a new channel only with its next statistics.
            rest();
            baseline = Usage.of(system);
            client.place(rich, "12.50", "pm_card_visa");
            client.place(rich, "20.00", "pm_card_declined");
            client.place(rich, "30.00", "pm_card_lost_reply");
            client.place(poor, "99.99", "pm_card_visa");
            client.place(UUID.randomUUID(), "5.00", "pm_card_visa");
            client.cancel(client.place(rich, "50.00", "pm_card_slow"));
            UUID paid = client.place(rich, "60.00", "pm_card_visa");
            assertThat(Await.until(REST, () -> client.status(paid).equals("CONFIRMED")))
                    .isTrue();
            client.cancel(paid);
        }
        rest();
        calls = ClientHistory.read(file);
        healthy = collect(Optional.of(baseline));
    }

    /** A client that writes down what it asks. */
    private record Client(Edge orders, ClientHistory history) {

        UUID place(UUID user, String price, String method) throws IOException {
            String key = UUID.randomUUID().toString();
            long minor = Long.parseLong(price.replace(".", ""));
            long call = history.invoke("client", new Call.Place(user, key, new Amount(minor, "EUR")));
            var order = orders.post(
                            "/orders",
                            Orders.order(user.toString(), "book", 1, price, method),
                            Map.of("Idempotency-Key", key))
                    .expect(202);
            UUID id = UUID.fromString(order.get("id").asText());
            history.ok(
                    call, id, order.get("status").asText(), order.get("settled").asBoolean());
            return id;
        }

        String status(UUID id) {
            long call = history.invoke("client", new Call.Look(id));
            try {
                var order = orders.get("/orders/" + id).expect(200);
                history.ok(
                        call,
                        id,
                        order.get("status").asText(),
                        order.get("settled").asBoolean());
                return order.get("status").asText();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void cancel(UUID id) throws IOException {
            long call = history.invoke("client", new Call.Cancel(id));
            var order = orders.post("/orders/" + id + "/cancel", Map.of()).expect(202);
            history.ok(
                    call, id, order.get("status").asText(), order.get("settled").asBoolean());
        }
    }

    private static UUID register(String name, String email, String limit) throws IOException {
        return UUID.fromString(rig.edge("user-service")
                .post("/users", Orders.user(name, email, limit))
                .expect(201)
                .get("id")
                .asText());
    }

    private static void rest() {
        assertThat(new Quiescence(system, Broker.FIGURES_AGE).await(REST)).isEmpty();
    }

    /** Leaves out the resource counts, which take two seconds. */
    private static Evidence collect() {
        return collect(Optional.empty());
    }

    private static Evidence collect(Optional<Usage> resources) {
        return new Collector(system, Limits.DEFAULT, Interference.NONE).collect(Optional.of(calls), resources);
    }

    @Test
    void a_run_without_trouble_breaks_no_invariant_and_leaves_none_unknown() {
        assertThat(Checker.unknown(healthy)).isEmpty();
        assertThat(Checker.check(healthy)).isEmpty();
        assertThat(inShares()).isEmpty();
        var outcome = Shares.check(
                system,
                Limits.DEFAULT,
                new Settled(Instant.now(), true),
                it -> assertThat(it).isNull());
        assertThat(outcome.unchecked()).singleElement().asString().contains("test run");
    }

    @Test
    void a_deferred_email_is_counted_as_waiting_unless_the_shops_account_is_refused() throws SQLException {
        UUID order = healthy.books().orders().getFirst().id();
        String update = "update notifications set %s where order_id = '" + order + "'";
        var quiescence = new Quiescence(system, Duration.ZERO, true);
        var found = new ArrayList<Violation>();
        try (var database = system.databases().connect("notification-service");
                var sql = database.createStatement()) {
            sql.execute(update.formatted(
                    "status = 'SENDING', attempts = 1, deadline = now() + interval '1 hour', put_off_since = now()"));
            try {
                assertThat(quiescence.await(REST)).isEmpty();
                var outcome = Shares.check(system, Limits.DEFAULT, new Settled(Instant.now(), true), found::add);
                assertThat(found).isEmpty();
                assertThat(outcome.unchecked()).anyMatch(it -> it.matches("emails that are waiting .* \\(1\\)"));

                sql.execute(update.formatted("is_account_refused = true"));
                Shares.check(system, Limits.DEFAULT, new Settled(Instant.now(), true), found::add);
                assertThat(found).singleElement().asString().contains("expected SENT but was SENDING");
            } finally {
                sql.execute(
                        update.formatted(
                                "status = 'SENT', attempts = null, deadline = null, put_off_since = null, is_account_refused = false"));
            }
        }
    }

    @Test
    void the_evidence_for_one_customer_has_all_orders_of_that_customer_and_no_other() {
        var first = healthy.books().orders().getFirst();

        var collector = new Collector(system, Limits.DEFAULT, Interference.NONE);
        Evidence own = PartialEvidence.ofCustomers(collector, Set.of(first.id()), Instant.EPOCH);

        assertThat(own.books().orders()).hasSize(6).allMatch(it -> it.userId().equals(first.userId()));
        assertThat(Checker.check(own)).isEmpty();
    }

    private static List<Violation> inShares() {
        var found = new ArrayList<Violation>();
        Shares.check(system, Limits.DEFAULT, found::add);
        return found;
    }

    @ParameterizedTest
    @EnumSource
    void what_is_broken_in_real_evidence_is_told_by_the_invariants_that_it_breaks_and_by_no_other(Break broken) {
        assertThat(Checker.check(broken.in(healthy)))
                .extracting(Violation::invariant)
                .containsOnlyElementsOf(broken.told());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            I10   | order-service        | inbox         | delete from inbox where message_id::text = (select max(message_id::text) from inbox)
            I11   | user-service         | inbox         | insert into inbox values ('0197f7a5-0000-7000-8000-000000000000', now())
            I4    | order-service        | orders        | update orders set sequence = sequence - 1 where status = 'CONFIRMED'
            I3    | order-service        | orders        | update orders set outstanding = 'RELEASE' where status = 'CANCELLED'
            I7    | user-service         | accounts      | update accounts set reserved_minor = reserved_minor + 1 where name = 'Paul'
            I5 I6 | payment-service      | simulated_provider_ledger | \
                insert into simulated_provider_ledger (key, kind, reference, amount_minor, currency, method) \
                select concat(key, '-2'), kind, 'again', amount_minor, currency, method \
                from simulated_provider_ledger where kind = 'CAPTURE' limit 1
            I6    | payment-service      | payments      | update payments set capture_reference = 'another' where status = 'CAPTURED'
            I8    | payment-service      | simulated_provider_ledger | \
                update simulated_provider_ledger set entered_at = entered_at + interval '1 hour' where kind = 'REFUND'
            I13   | notification-service | notifications | delete from notifications where template = 'ORDER_CONFIRMED'
            """)
    void what_is_broken_in_a_database_is_told(String told, String service, String table, String damage)
            throws SQLException {
        try (var connection = rig.database().connect(service);
                var statement = connection.createStatement()) {
            statement.execute("create temporary table healthy as table " + table);
            try {
                assertThat(statement.executeUpdate(damage)).as("damaged rows").isPositive();
                var seen = Checker.check(collect());
                assertThat(seen)
                        .as("%s", seen)
                        .extracting(violation -> violation.invariant().name())
                        .containsOnly(told.split(" "));
                assertThat(inShares())
                        .extracting(violation -> violation.invariant().name())
                        .containsOnly(told.split(" "));
            } finally {
                statement.execute("delete from " + table);
                statement.execute("insert into %s table healthy".formatted(table));
            }
        }
    }

    @Test
    void a_dismissed_gap_excuses_earlier_events_but_not_the_databases() throws SQLException {
        try (var connection = rig.database().connect("order-service");
                var statement = connection.createStatement()) {
            statement.execute("update orders set sequence = sequence + 1, total_minor = total_minor + 1");
            statement.execute("update warren_markers set ignored_until = now()");
            try {
                assertThat(inShares())
                        .extracting(violation -> violation.invariant().name())
                        .containsOnly("I5", "I7");
            } finally {
                statement.execute("update orders set sequence = sequence - 1, total_minor = total_minor - 1");
                statement.execute("update warren_markers set ignored_until = null");
            }
        }
    }

    @Test
    void a_binding_that_is_removed_is_told() {
        rig.broker()
                .admin()
                .delete("bindings/%s/e/payment.events/q/order-service.events/payment.captured.v1"
                        .formatted(ManagementApi.encoded(rig.broker().vhost())));
        var seen = Checker.check(collect());
        rig.broker().importDefinitions();
        assertThat(seen)
                .singleElement()
                .hasToString("I12 binding of order-service.events payment.captured.v1:"
                        + " expected on payment.events but was missing");
    }

    @Test
    void a_transaction_that_is_left_open_is_reported() throws SQLException {
        try (var connection = rig.database().connect("order-service");
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("select 1");

            assertThat(Checker.check(collect(Optional.of(baseline))))
                    .singleElement()
                    .asString()
                    .startsWith("I16 ")
                    .contains("idle transactions of order-service");
        }
    }

    @Test
    void what_never_comes_to_rest_is_named() throws SQLException {
        try (var connection = rig.database().connect("order-service");
                var statement = connection.createStatement()) {
            statement.execute("update orders set outstanding = 'REFUND' where reason = 'INSUFFICIENT_CREDIT'");
            var seen = new Quiescence(system, Broker.FIGURES_AGE).await(Duration.ofSeconds(4));
            statement.execute("update orders set outstanding = 'NOTHING' where reason = 'INSUFFICIENT_CREDIT'");
            assertThat(seen)
                    .singleElement()
                    .hasToString("QUIET pending work: open or unsettled orders in order-service:"
                            + " expected none within PT4S but was 1");
        }
    }
}
