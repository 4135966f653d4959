package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.local.RabbitAdmin;
import dev.warren.messaging.database.Sql;
import dev.warren.tally.Doorway;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator policy gives every queue a small delivery limit, beyond which the broker drops a message. */
@Tag("slow")
class DeliveryLimitIT {
    private static final int LIMIT = 2;
    private static final int MESSAGES = 20;
    private static final String SOURCE = "billing.invoices";
    private static final String MAIL = "workshop.handler.mail.events";
    private static final String DEAD = "workshop.events.dead";
    private static final List<String> QUEUES = List.of("workshop.events", MAIL, SOURCE, DEAD);

    @Event("billing.invoice.v1")
    record Invoice(String name) {}

    private final Workshop workshop = new Workshop();
    private final Doorway network = new Doorway(workshop.vhost.host(), workshop.vhost.port());
    private final CountDownLatch slow = new CountDownLatch(1);
    private final Channel channel;

    DeliveryLimitIT() throws Exception {
        channel = broker(workshop.vhost.port()).newConnection().createChannel();
        channel.confirmSelect();
        workshop.vhost
                .admin()
                .put(
                        "operator-policies/%s/limit".formatted(RabbitAdmin.encoded(workshop.vhost.name())),
                        Map.of("pattern", ".*", "apply-to", "queues", "definition", Map.of("delivery-limit", LIMIT)));
        channel.queueDeclare(SOURCE, true, false, false, Map.of("x-queue-type", "quorum"));
    }

    @AfterEach
    void close() throws Exception {
        slow.countDown();
        channel.getConnection().close();
        workshop.close();
        network.close();
    }

    private ConnectionFactory broker(int port) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(workshop.vhost.amqpUri());
        factory.setPort(port);
        return factory;
    }

    private Warren start() throws Exception {
        return workshop.start(workshop.service()
                .broker(broker(network.port()))
                .set("messaging.handlers.shutdown-timeout", Duration.ZERO)
                .consumes(Invoice.class, from -> from.queue(SOURCE).idFromField("name"))
                .on(Invoice.class, (invoice, transaction) -> handle(transaction, invoice.name()))
                .handler("audit", Invoice.class, it -> it.transactional((in, tx) -> handle(tx, "audit " + in.name())))
                .on(Job.class, (job, transaction) -> handle(transaction, job.name()))
                .on(Step.class, (step, transaction) -> handle(transaction, "step " + step.number()))
                .handler("mail", Note.class, it -> it.transactional((note, tx) -> handle(tx, note.name()))));
    }

    private void handle(Warren.Transaction transaction, String name) throws SQLException {
        Workshop.pass(slow);
        Workshop.store(transaction, name);
    }

    private void send(String queue) throws Exception {
        for (int i = 0; i < MESSAGES; i++) {
            byte[] body = "{\"name\": \"invoice %s\"}".formatted(i).getBytes(StandardCharsets.UTF_8);
            channel.basicPublish("", queue, new BasicProperties(), body);
        }
        channel.waitForConfirmsOrDie();
    }

    private void publishNotes() throws SQLException {
        workshop.publish(IntStream.range(0, MESSAGES)
                .mapToObj(i -> new Note("note " + i))
                .toArray());
    }

    /** Returns every unacknowledged message to its queue, as the consumer timeout does. */
    private void reconnect(Warren warren) {
        network.shut();
        await().until(() -> !"up".equals(warren.health().get("broker")) && consumers() == 0);
        network.open();
        await().until(() -> "up".equals(warren.health().get("broker")));
    }

    private long consumers() throws IOException {
        long consumers = 0;
        for (String queue : QUEUES) {
            consumers += channel.consumerCount(queue);
        }
        return consumers;
    }

    /** Waits until each waiting message is delivered, and until each copy of one is. */
    private void awaitDelivered() {
        await().during(Duration.ofMillis(300)).until(() -> {
            long waiting = workshop.texts("select id from outbox").size();
            for (String queue : QUEUES) {
                waiting += channel.messageCount(queue);
            }
            return waiting == 0;
        });
    }

    private void setReadOnly(boolean isReadOnly) throws SQLException {
        var pool = workshop.database;
        if (isReadOnly) {
            // The pool would keep a writable connection that it is just opening.
            workshop.fillPool();
        }
        try (var owner = DriverManager.getConnection(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword());
                var statement = owner.createStatement()) {
            statement.execute("set default_transaction_read_only = off");
            statement.execute("alter role current_user in database \"%s\" set default_transaction_read_only = %s"
                    .formatted(owner.getCatalog(), isReadOnly));
        }
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    private void awaitDone(int count) {
        slow.countDown();
        await().until(() -> workshop.done().size() == count);
    }

    @Test
    void an_outage_stops_the_consumers_and_its_end_is_noticed_without_a_delivery() throws Exception {
        slow.countDown();
        Warren warren = start();
        setReadOnly(true);
        send(SOURCE);
        send(DEAD);
        // The broker still counts a cancelled consumer that has deliveries.
        await().until(() -> channel.consumerCount(MAIL) == 0);

        for (int i = 0; i <= LIMIT; i++) {
            reconnect(warren);
            assertThat(consumers()).isZero();
        }
        assertThat(warren.isReady()).isFalse();
        assertThat(warren.health().get("consuming").toString()).startsWith("paused: the database is read-only");

        setReadOnly(false);
        awaitDone(2 * MESSAGES);
        workshop.awaitDeadLetters(MESSAGES);
        await().until(() -> warren.isReady() && consumers() == QUEUES.size());
    }

    @Test
    void consumers_do_not_start_during_an_outage_that_nothing_else_has_noticed() throws Exception {
        Warren warren = start();
        setReadOnly(true);

        reconnect(warren);

        assertThat(consumers()).isZero();
        assertThat(warren.health().get("database").toString()).startsWith("the database is read-only");
    }

    @Test
    void an_outage_that_only_the_sweep_notices_stops_the_consumers() throws Exception {
        Warren warren = start();
        workshop.execute("alter table outbox rename to missing");
        await().until(() -> channel.consumerCount(SOURCE) + channel.consumerCount(MAIL) == 0);
        assertThat(warren.isReady()).isFalse();
        send(SOURCE);

        workshop.execute("alter table missing rename to outbox");
        awaitDone(2 * MESSAGES);
    }

    @Test
    void slow_handlers_lose_no_message_and_no_order_however_often_their_channels_close() throws Exception {
        Warren warren = start();
        send(SOURCE);
        publishNotes();
        workshop.publish(
                IntStream.range(0, MESSAGES).mapToObj(i -> new Step("a", i)).toArray());

        for (int i = 0; i < 2 * LIMIT; i++) {
            awaitDelivered();
            reconnect(warren);
        }

        awaitDone(4 * MESSAGES);
        assertThat(workshop.done().stream().filter(it -> it.startsWith("step")))
                .isEqualTo(
                        IntStream.range(0, MESSAGES).mapToObj(i -> "step " + i).toList());
    }

    @Test
    void restarts_lose_no_message_of_a_backlog() throws Exception {
        Warren warren = start();
        workshop.publish(Workshop.jobs(MESSAGES));
        publishNotes();

        for (int i = 0; i < 2 * LIMIT; i++) {
            awaitDelivered();
            warren.close();
            warren = start();
        }

        awaitDone(2 * MESSAGES);
    }

    @Test
    void a_copy_has_left_the_outbox_before_its_handler_can_crash_the_process() throws Exception {
        send(SOURCE);
        for (int i = 0; i < LIMIT; i++) {
            try (var other = channel.getConnection().createChannel()) {
                for (int taken = 0; taken < MESSAGES; taken++) {
                    await().until(() -> other.basicGet(SOURCE, false) != null);
                }
            }
        }
        String query = "select id from outbox where position(convert_to(?, 'UTF8') in properties) > 0";

        workshop.start(workshop.service()
                .consumes(Invoice.class, from -> from.queue(SOURCE).idFromField("name"))
                .on(Invoice.class, (invoice, transaction) -> {
                    var rows = Sql.select(
                            transaction.connection(),
                            query,
                            row -> true,
                            transaction.message().id().toString());
                    Workshop.store(transaction, rows.size() + " rows for " + invoice.name());
                }));

        awaitDone(MESSAGES);
        assertThat(workshop.done()).allMatch(it -> it.startsWith("0 rows"));
    }

    @Test
    void pauses_lose_no_message() throws Exception {
        Warren warren = start();
        publishNotes();

        for (int i = 0; i < 2 * LIMIT; i++) {
            awaitDelivered();
            warren.pause("mail");
            warren.resume("mail");
            await().until(() -> "yes".equals(warren.health().get("consuming")));
        }

        awaitDone(MESSAGES);
    }
}
