package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.MessageProperties;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a consumer gets, and the broker thinks of it, when messages wait that do not fit into memory together. */
@Tag("slow")
class BoundedFramesIT {

    private static final int LARGE = 300_000;
    private static final long ROOM = 2 * LARGE + 10_000;
    private static final int PREFETCH = 100;

    private final TestVhost vhost = TestBroker.freshVhost();
    private final BlockingQueue<Delivery> delivered = new LinkedBlockingQueue<>();
    private Connection connection;
    private Channel publisher;
    private Channel consumer;

    @BeforeEach
    void connect() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost.amqpUri());
        factory.setAutomaticRecoveryEnabled(false);
        // A tenth of the default, so that a test need not send as much.
        factory.setMaxInboundMessageBodySize(MessageSize.LARGEST_BODY / 10);
        connection = Connections.open(factory, null, new Address(vhost.host(), vhost.port()), "the test", ROOM);
        publisher = connection.createChannel();
        publisher.confirmSelect();
        publisher.queueDeclare("work", true, false, false, Map.of("x-queue-type", "quorum"));
        consumer = connection.createChannel();
    }

    @AfterEach
    void disconnect() {
        connection.abort();
        vhost.close();
    }

    private void publish(int number, int size) throws IOException {
        var properties = MessageProperties.PERSISTENT_BASIC
                .builder()
                .messageId("m" + number)
                .build();
        byte[] body = new byte[size];
        Arrays.fill(body, (byte) number);
        publisher.basicPublish("", "work", properties, body);
    }

    private void consume() throws Exception {
        publisher.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        consumer.basicQos(PREFETCH);
        consumer.basicConsume("work", false, (tag, delivery) -> delivered.add(delivery), tag -> {});
    }

    private Delivery next() throws InterruptedException {
        Delivery next = delivered.poll(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(next).as("the next delivery").isNotNull();
        return next;
    }

    private void awaitEmptyQueue() {
        await().untilAsserted(() -> {
            try (Channel other = connection.createChannel()) {
                assertThat(other.queueDeclarePassive("work").getMessageCount()).isZero();
            }
        });
    }

    @Test
    void a_body_above_the_limit_comes_as_its_first_part_and_says_how_large_it_was() throws Exception {
        publish(1, 2_000_000);
        publish(2, 20);
        consume();
        Delivery cut = next();
        assertThat(cut.getBody()).hasSize(MessageSize.FIRST_PART).containsOnly(1);
        assertThat(MessageSize.wholeBody(cut.getProperties())).contains(2_000_000L);
        assertThat(cut.getProperties().getMessageId()).isEqualTo("m1");
        Delivery other = next();
        assertThat(other.getBody()).hasSize(20).containsOnly(2);
        assertThat(MessageSize.wholeBody(other.getProperties())).isEmpty();
    }

    @Test
    void what_is_gathered_leaves_together_when_it_is_told_to() throws Exception {
        consume();
        Connections.gather(connection, true);
        publish(1, 10);
        publish(2, 10);
        Connections.gather(connection, false);
        assertThat(delivered.poll(100, TimeUnit.MILLISECONDS)).isNull();

        Connections.flush(connection);

        assertThat(next().getProperties().getMessageId()).isEqualTo("m1");
        assertThat(next().getProperties().getMessageId()).isEqualTo("m2");
    }

    @Test
    void all_come_whole_and_once_with_no_more_at_a_time_than_have_room() throws Exception {
        Set<String> expected = new TreeSet<>();
        for (int number = 1; number <= 40; number++) {
            publish(number, number % 2 == 0 ? LARGE : 10);
            expected.add("m" + number);
        }
        consume();
        Set<String> handled = new TreeSet<>();
        while (handled.size() < expected.size()) {
            int large = 0;
            Delivery last = next();
            for (Delivery one = last; one != null; one = delivered.poll(50, TimeUnit.MILLISECONDS)) {
                last = one;
                large += one.getBody().length == LARGE ? 1 : 0;
                assertThat(one.getBody()).hasSizeGreaterThanOrEqualTo(10).containsOnly(number(one.getProperties()));
                assertThat(handled.add(one.getProperties().getMessageId())).isTrue();
            }
            assertThat(large).isLessThanOrEqualTo(2);
            consumer.basicAck(last.getEnvelope().getDeliveryTag(), true);
        }
        assertThat(handled).isEqualTo(expected);
        assertThat(delivered.poll(100, TimeUnit.MILLISECONDS)).isNull();
        consumer.close();
        awaitEmptyQueue();
    }

    private static int number(BasicProperties properties) {
        return Integer.parseInt(properties.getMessageId().substring(1));
    }

    @Test
    void headers_that_are_larger_with_those_of_the_broker_than_a_frame_may_be_close_nothing() throws Exception {
        var properties = new BasicProperties.Builder()
                .headers(Map.of("note", "n".repeat(131_072 - 20 - 2 - 4 - 10)))
                .build();
        publisher.basicPublish("", "work", properties, new byte[1]);
        consume();
        consumer.basicNack(next().getEnvelope().getDeliveryTag(), false, true);
        assertThat(next().getProperties().getHeaders()).containsKeys("note", "x-delivery-count");
        assertThat(connection.isOpen()).isTrue();
    }
}
