package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.local.Await;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Events for a destination that the broker refuses for a while. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RefusedEventsIT {
    private static final int EVENTS = 1500;

    @Event("workshop.invoice.v1")
    record Invoice(String number) {}

    private Workshop shop;
    private Connection connection;
    private Channel channel;

    @BeforeEach
    void connect() throws Exception {
        shop = new Workshop();
        var factory = new ConnectionFactory();
        factory.setUri(shop.vhost.amqpUri());
        connection = factory.newConnection();
        channel = connection.createChannel();
    }

    @AfterEach
    void disconnect() throws Exception {
        connection.close();
        shop.close();
    }

    @Test
    void a_full_queue_is_probed_with_few_events_also_after_a_restart_and_gets_all_once_it_has_room() throws Exception {
        channel.exchangeDeclare("billing", "direct");
        bind("audit", Map.of());
        bind("ledger", Map.of("x-max-length", EVENTS, "x-overflow", "reject-publish"));
        channel.confirmSelect();
        for (int i = 0; i < EVENTS; i++) {
            channel.basicPublish("", "ledger", null, new byte[0]);
        }
        channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        // On a busy machine, a short claim can expire before the first attempt, which is then limited like a repeat.
        Warren first = start(Duration.ofSeconds(20));

        shop.publish(IntStream.range(0, EVENTS)
                .mapToObj(it -> new Invoice("no. " + it))
                .toArray());
        await().until(() -> channel.messageCount("audit") >= EVENTS);
        awaitAllPostponed();
        first.close();
        long copies = channel.messageCount("audit");
        start();
        await().until(() -> channel.messageCount("audit") > copies);
        shop.publish(new Job("elsewhere"));
        await().untilAsserted(() -> assertThat(shop.done()).containsExactly("elsewhere"));

        assertThat(channel.messageCount("audit")).isLessThan(EVENTS + 10);

        channel.queuePurge("ledger");
        await().until(() -> shop.texts("select id from outbox").isEmpty());
        var ids = new HashSet<String>();
        for (int i = 0; i < EVENTS; i++) {
            var properties = channel.basicGet("ledger", true).getProps();
            assertThat(properties.getHeaders().keySet())
                    .filteredOn(name -> name.startsWith("warren-"))
                    .containsExactly("warren-zeros");
            ids.add(properties.getMessageId());
        }
        assertThat(ids).hasSize(EVENTS);
        assertThat(channel.messageCount("audit")).isLessThan(2 * EVENTS + 10);
    }

    @Test
    void events_wait_for_a_missing_exchange_and_then_for_its_binding() throws Exception {
        Warren warren = start();
        shop.publish(new Invoice("1"), new Job("elsewhere"), new Invoice("2"), new Invoice("3"));
        await().untilAsserted(() -> assertThat(shop.done()).containsExactly("elsewhere"));
        awaitAllPostponed();
        assertThat(warren.health().get("refused")).asString().contains("billing");

        channel.exchangeDeclare("billing", "direct");
        await().until(() ->
                shop.meters.get("warren.messages.returned").functionCounter().count() > 0);
        bind("ledger", Map.of());

        await().until(() -> channel.messageCount("ledger") == 3);
        await().until(() -> shop.texts("select id from outbox").isEmpty());
        await().untilAsserted(() -> assertThat(warren.health()).doesNotContainKey("refused"));
    }

    private Warren start() throws InterruptedException {
        return start(Duration.ofSeconds(1));
    }

    private Warren start(Duration claimAge) throws InterruptedException {
        return shop.start(shop.service()
                .set("messaging.outbox.claim-age", claimAge)
                .publishes(Invoice.class, to -> to.exchange("billing").routingKey("invoice"))
                .on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name())));
    }

    private void awaitAllPostponed() {
        await().until(() ->
                shop.texts("select id from outbox where claimed_at <= said_at").isEmpty());
    }

    private void bind(String queue, Map<String, Object> arguments) throws Exception {
        channel.queueDeclare(queue, true, false, false, arguments);
        channel.queueBind(queue, "billing", "invoice");
    }
}
