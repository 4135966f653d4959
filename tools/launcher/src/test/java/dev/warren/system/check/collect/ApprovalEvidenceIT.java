package dev.warren.system.check.collect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.Catalogue;
import dev.warren.events.EventType;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.messaging.database.Sql;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Contents;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.demo.EventTap;
import dev.warren.system.fixtures.Recording;
import dev.warren.system.replay.FileSource;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.system.topology.SystemTopology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the tools read about approvals, lines and returns from a real broker and database. */
@WithBrokerAndDatabase
@Tag("slow")
class ApprovalEvidenceIT {

    @Event(ApprovalEvent.REQUESTED)
    record Requested(UUID orderId) {}

    private final UUID order = Generators.timeBasedEpochGenerator().generate();
    private final ConnectionFactory broker = new ConnectionFactory();
    private DataSource database;
    private TestVhost vhost;

    @BeforeEach
    void connect(DataSource database, TestVhost vhost) throws Exception {
        this.database = database;
        this.vhost = vhost;
        broker.setUri(vhost.amqpUri());
    }

    @Test
    void answers_with_the_smallest_envelopes_are_shown_checked_recorded_and_replayed(@TempDir Path folder)
            throws Exception {
        importDefinitions(SystemTopology.definitions(vhost.name()));
        var shown = new CopyOnWriteArrayList<String>();

        try (var tap = new EventTap(broker, it -> shown.add(it.order()))) {
            publish(ApprovalEvent.GRANTED, new BasicProperties(), "not an event");
            publishBinary(ApprovalEvent.GRANTED, "{\"orderId\":\"%s\",\"approver\":\"stock\"}");
            publish(
                    ApprovalEvent.REFUSED,
                    new BasicProperties.Builder()
                            .contentType("application/cloudevents+json")
                            .build(),
                    """
                    {"specversion":"1.0","id":"%s","source":"/fraud","type":"order-approval.refused.v1","sequence":"1",
                     "data":{"orderId":"%s","approver":"fraud","code":"too-risky"}}""".formatted(UUID.randomUUID(), order));
            assertThat(Await.until(Await.LIMIT, () -> shown.size() == 2)).isTrue();
        }

        assertThat(shown).containsOnly(order.toString());
        assertThat(Journal.read(system(), Instant.EPOCH))
                .extracting(Traffic.Event::order, Traffic.Event::approver, Traffic.Event::reason)
                .containsExactly(tuple(order, "stock", null), tuple(order, "fraud", "too-risky"));
        Path recording = Files.write(
                folder.resolve("order.jsonl"),
                Recording.of(order, broker, Await.LIMIT).stream()
                        .map(String::valueOf)
                        .toList());
        var replayed = new ArrayList<String>();
        new FileSource(recording).each(it -> replayed.add(it.type()));
        assertThat(replayed).containsExactly(ApprovalEvent.GRANTED, ApprovalEvent.REFUSED);
    }

    @Test
    void each_handler_of_an_approver_must_have_handled_the_events_since_it_was_added() throws Exception {
        var stock = Warren.service("stock")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .on(Requested.class, (request, transaction) -> {})
                .handler("audit", Requested.class, it -> it.transactional((request, transaction) -> {}));
        LiveSystem system = system(stock.unwrap(FrameworkHooks.class).participant());
        Traffic.Event earlier = request(UUID.randomUUID(), Instant.now().minusSeconds(60));
        Traffic.Event handled;
        try (var warren = stock.start()) {
            warren.awaitIdle(Await.LIMIT);
            handled = request(publishBinary(ApprovalEvent.REQUESTED, "{\"orderId\":\"%s\"}"), Instant.now());
            warren.awaitIdle(Await.LIMIT);
            assertThat(Await.until(
                            Await.LIMIT, () -> system.count("stock", "select count(*) from warren_subscriptions") == 2))
                    .isTrue();
        }
        var events = List.of(earlier, handled, request(UUID.randomUUID(), Instant.now()));

        try (var archive = new LiveArchive(system, Limits.DEFAULT)) {
            assertThat(archive.inbox("stock")).isExhausted();
            assertThat(archive.completedByHandlers("stock", events)).containsOnly(earlier.id(), handled.id());
        }
        assertThat(system.foreignQueues()).noneMatch(it -> it.startsWith("stock."));

        run("delete from inbox where message_id = '%s'"
                .formatted(new Recipient(stock.unwrap(FrameworkHooks.class).participant(), "audit")
                        .inboxId(handled.id())));
        try (var archive = new LiveArchive(system, Limits.DEFAULT)) {
            assertThat(archive.completedByHandlers("stock", events)).containsOnly(earlier.id());
        }
    }

    @Test
    void an_approval_request_counts_with_the_total_of_its_order_and_a_return_with_its_units() throws Exception {
        importDefinitions(SystemTopology.definitions(vhost.name()));
        publishOfOrder(ApprovalEvent.REQUESTED, """
                "items":[{"sku":"TEA","quantity":3,"unitPrice":EUR(0.00),"taxRate":"0"}],"total":EUR(0.00),
                "deliveryCountry":"DE","orderTotal":EUR(4.90)""");
        publishOfOrder("order.confirmed.v1", """
                "total":EUR(4.90),"lines":[{"kind":"GOODS","sku":"TEA","quantity":3,"unitPrice":EUR(0.00)},
                {"kind":"SHIPPING","quantity":1,"unitPrice":EUR(4.90)}]""");
        publishOfOrder("order.items-returned.v1", """
                "total":EUR(4.90),"number":1,"items":[{"line":2,"quantity":1,"shipped":false,"amount":EUR(4.90)}],
                "restock":true,"refund":EUR(4.90),
                "units":{"revision":1,"articles":[{"sku":"TEA","open":3,"removed":0}]}""");

        List<Traffic.Event> events = Journal.read(system(), Instant.EPOCH);

        var lines = List.of(new Contents.Line("TEA", false, 3, 0), new Contents.Line(null, false, 1, 490));
        var stock = new Contents.Stock(1, Set.of(new Contents.Article("TEA", 3, 0)));
        assertThat(events).extracting(Traffic.Event::amount).containsOnly(new Amount(490, "EUR"));
        assertThat(events)
                .extracting(Traffic.Event::contents)
                .containsExactly(
                        null,
                        new Contents(lines, 0, List.of(), false, 0, null),
                        new Contents(List.of(), 1, List.of(new Contents.Units(2, 1, false, 490)), true, 490, stock));
    }

    @Test
    void a_payment_is_read_with_the_refunds_that_were_sent() throws SQLException {
        run("""
                create table payments as
                select gen_random_uuid() as payment_id, gen_random_uuid() as order_id, 5000::bigint as amount_minor,
                    'KWD' as currency, 'CAPTURED' as status, null as reason, 'pi_1' as capture_reference,
                    null as refund_reference, details
                from (values (null), ('{"returnedMinor":1250,"returns":{"disputes":[],"refunds":[
                    {"key":"first","amount":{"amount":"1.250","currency":"KWD"},"status":"WITHDRAWN"},
                    {"key":"second","amount":{"amount":"1.250","currency":"KWD"},"status":"SUCCEEDED"}]}}'))
                    as examples (details)""");
        try (var archive = new LiveArchive(system(), Limits.DEFAULT)) {
            assertThat(archive.rows(Ledger.Payment.class))
                    .toIterable()
                    .extracting(Ledger.Payment::refunds)
                    .containsExactlyInAnyOrder(null, Map.of("second", 1250L));
        }
    }

    @Test
    void orders_are_read_from_the_columns_of_format_13() throws SQLException {
        run("""
                create table orders as
                select gen_random_uuid() as id, gen_random_uuid() as user_id, 100::bigint as total_minor,
                    'EUR' as currency, 'key' as idempotency_key, 'PLACED' as status, null as reason,
                    null as outstanding, 1::bigint as sequence, now() as deadline, 'stock' as awaiting,
                    null as refused_by, null as refusal_code, false as cancelled_by_staff""");
        try (var archive = new LiveArchive(system(), Limits.DEFAULT)) {
            assertThat(archive.rows(Ledger.Order.class).next().awaiting()).isEqualTo("stock");
        }
    }

    @Test
    void the_bindings_of_approvals_are_expected_only_on_a_broker_that_has_their_exchange() throws Exception {
        var withoutApprovals = Catalogue.types().stream().map(EventType::name).collect(Collectors.toSet());
        importDefinitions(Definitions.of(vhost.name(), List.of(), withoutApprovals, Set.of()));
        new EventTap(broker, it -> {}).close();
        assertThat(BrokerState.of(system()).catalogue())
                .noneMatch(it -> it.routingKey().contains("approval"));

        vhost.admin().put("exchanges/%s/%s".formatted(vhost.name(), ApprovalAnswers.EXCHANGE), Map.of("type", "topic"));

        assertThat(BrokerState.of(system()).catalogue())
                .extracting(Evidence.Broker.Binding::routingKey)
                .contains(ApprovalEvent.REQUESTED, ApprovalEvent.GRANTED, ApprovalEvent.REFUSED);
    }

    private LiveSystem system(Participant... services) {
        return new LiveSystem(
                List.of(services),
                service -> database.getConnection(),
                vhost.admin(),
                vhost.name(),
                broker,
                List::of,
                List::of,
                Map.of(),
                Map.of());
    }

    private Traffic.Event request(UUID id, Instant at) {
        return new Traffic.Event(id, ApprovalEvent.REQUESTED, order, 2, at, order, null, null, null);
    }

    private void importDefinitions(String definitions) {
        vhost.admin().importDefinitions(TestInfrastructure.withoutUsers(definitions));
    }

    private void run(String sql) throws SQLException {
        Sql.transact(database, transaction -> Sql.update(transaction, sql));
    }

    /** @param fields those after the ids, with {@code EUR(1.00)} for an amount */
    private void publishOfOrder(String type, String fields) throws Exception {
        String id = UUID.randomUUID().toString();
        Map<String, Object> headers = Map.of(
                "cloudEvents:specversion",
                "1.0",
                "cloudEvents:id",
                id,
                "cloudEvents:source",
                "/order-service",
                "cloudEvents:type",
                type,
                "cloudEvents:subject",
                order.toString(),
                "cloudEvents:time",
                Instant.now().toString(),
                "cloudEvents:sequence",
                "1");
        var properties = new BasicProperties.Builder()
                .contentType("application/json")
                .messageId(id)
                .type(type)
                .headers(headers);
        String data = fields.replaceAll("EUR\\((.*?)\\)", "{\"amount\":\"$1\",\"currency\":\"EUR\"}");
        publish(type, properties.build(), "{\"orderId\":\"%s\",\"userId\":\"%s\",%s}".formatted(order, id, data));
    }

    private UUID publishBinary(String type, String bodyFormat) throws Exception {
        UUID id = UUID.randomUUID();
        Map<String, Object> headers = Map.of(
                "cloudEvents_specversion", "1.0",
                "cloudEvents_id", id.toString(),
                "cloudEvents_source", "/test",
                "cloudEvents_type", type,
                "cloudEvents_sequence", "1790000000000000");
        publish(
                type,
                new BasicProperties.Builder()
                        .contentType("application/json")
                        .headers(headers)
                        .build(),
                bodyFormat.formatted(order));
        return id;
    }

    private void publish(String type, BasicProperties properties, String body) throws Exception {
        try (var connection = broker.newConnection();
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.basicPublish(Participant.exchangeOf(type), type, properties, body.getBytes(UTF_8));
            channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        }
    }
}
