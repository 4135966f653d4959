package com.example.receipts;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import module java.base;
import com.rabbitmq.client.*;
import dev.warren.local.*;
import dev.warren.local.fixtures.Flow;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Wire;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.sql.DriverManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OrderListenerTest {
    private static final String QUEUE = "receipts.events", EXCHANGE = "receipts.events", DEAD = "receipts.events.dead";

    private final FlowEvent confirmed = Flow.named("confirmed").events().stream()
            .filter(event -> event.isA("order.confirmed")).findFirst().orElseThrow();

    @AutoClose
    private TestVhost broker;

    @BeforeEach
    void createVhost() throws IOException {
        broker = Brokers.freshVhost();
    }

    @Test
    void each_order_gets_one_receipt_despite_duplicates_and_failures() throws Exception {
        var database = TestDatabase.fresh();
        var settings = new HashMap<String, Object>(database.settings());
        settings.putAll(Map.of(
                "rabbitmq.uri", broker.amqpUri().toString(), "micronaut.server.port", -1, "retry.delay", "5ms"));
        var factory = new ConnectionFactory();
        factory.setUri(broker.amqpUri());
        try (var connection = factory.newConnection();
                var channel = declareTopology(connection.createChannel());
                var server = ApplicationContext.run(EmbeddedServer.class, settings);
                var owner = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password())) {
            // The first insert fails, so only a retry saves the order that is sent once.
            owner.createStatement()
                    .execute("create sequence calls; alter table issued add check (nextval('calls') > 1)");
            FlowEvent retried = ofAnotherOrder();
            replay(channel, retried, confirmed, confirmed, confirmed.with("id", UUID.randomUUID().toString()));
            List<FlowEvent> published = published(channel);
            assertEquals(List.of(retried.order(), confirmed.order()),
                    published.stream().map(FlowEvent::order).toList());
            assertEquals(confirmed.data().get("total"), published.getLast().data().get("total"));

            // While a full queue makes the broker refuse the event, the order must outlast the four attempts.
            channel.queueDeclare("full", true, false, false,
                    Map.of("x-queue-type", "classic", "x-max-length", 0, "x-overflow", "reject-publish"));
            channel.queueBind("full", EXCHANGE, "#");
            replay(channel, ofAnotherOrder());
            await().atMost(Await.LIMIT).until(() -> channel.messageCount("published") > 4);
            channel.queueUnbind("full", EXCHANGE, "#");
            assertEquals(1, published(channel).stream().map(FlowEvent::id).distinct().count());
            assertEquals(3, owner.createStatement().executeUpdate("delete from issued"));

            var http = new TestClient(server.getURI());
            assertEquals(200, http.get("/health/readiness").status());
            assertEquals(200, http.get("/prometheus").status());
        }
    }

    /** Declares what Warren creates from service.yml, and a queue that receives the service's events. */
    private static Channel declareTopology(Channel channel) throws IOException {
        for (String exchange : List.of(EXCHANGE, "receipts.own", "registry")) {
            channel.exchangeDeclare(exchange, "topic");
        }
        for (String queue : List.of(QUEUE, DEAD, "published")) {
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "classic"));
        }
        channel.queueBind(DEAD, "receipts.own", DEAD);
        channel.queueBind("published", EXCHANGE, "receipts.receipt-issued.v1");
        return channel;
    }

    private FlowEvent ofAnotherOrder() {
        return FlowEvent.parse(confirmed.toString().replace(confirmed.order(), UUID.randomUUID().toString()))
                .with("id", UUID.randomUUID().toString());
    }

    private static void replay(Channel channel, FlowEvent... events) throws IOException {
        for (FlowEvent event : events) {
            var properties = new AMQP.BasicProperties.Builder().type(event.type()).messageId(event.id()).build();
            channel.basicPublish("", QUEUE, properties, event.data().toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Sends a message that the listener must park. When it is parked, all earlier ones have been handled. */
    private List<FlowEvent> published(Channel channel) throws IOException {
        replay(channel, confirmed.with("type", "order.unknown.v1"));
        var parked = await().atMost(Await.LIMIT).until(() -> channel.basicGet(DEAD, true), Objects::nonNull);
        assertEquals("order.unknown.v1", parked.getProps().getType());
        var events = new ArrayList<FlowEvent>();
        for (GetResponse next; (next = channel.basicGet("published", true)) != null; ) {
            events.add(Wire.read(next.getProps(), next.getBody()));
        }
        return events;
    }
}
