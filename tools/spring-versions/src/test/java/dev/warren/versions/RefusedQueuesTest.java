package dev.warren.versions;

import static dev.warren.versions.TestApplication.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Event;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AnonymousQueue;
import org.springframework.amqp.core.BindingBuilder;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.FanoutExchange;
import org.springframework.amqp.core.Queue;
import org.springframework.context.annotation.Bean;

/** RabbitMQ 4.3, and the broker of the full test run, close the whole connection for a deprecated kind of queue. */
class RefusedQueuesTest {

    @Event("prices.changed.v1")
    record Changed(String product) {}

    static class Caches {
        final Set<String> called = ConcurrentHashMap.newKeySet();

        @Bean
        static Queue anonymous() {
            var queue = new AnonymousQueue();
            queue.addArgument("x-queue-master-locator", "client-local");
            return queue;
        }

        @Bean
        static Declarables topology(Queue anonymous) {
            var prices = new FanoutExchange("prices");
            var temporary = new Queue("temporary", false, false, true);
            var durable = new Queue("durable");
            return new Declarables(
                    prices,
                    temporary,
                    new Queue("transient", false),
                    durable,
                    BindingBuilder.bind(temporary).to(prices),
                    BindingBuilder.bind(anonymous).to(prices),
                    BindingBuilder.bind(durable).to(prices));
        }

        @WarrenListener(queues = "#{anonymous.name}", transactional = false)
        void fromAnonymous(Changed event) {
            called.add("anonymous");
        }

        @WarrenListener(queues = "temporary", transactional = false)
        void fromTemporary(Changed event) {
            called.add("temporary");
        }

        @WarrenListener(queues = "durable", transactional = false)
        void fromDurable(Changed event) {
            called.add("durable");
        }
    }

    @AutoClose
    private final TestApplication application = new TestApplication();

    @Test
    void an_anonymous_queue_works_and_a_refused_queue_stops_only_its_listener() throws Exception {
        var broker = new ConnectionFactory();
        broker.setUri(application.vhost.amqpUri());
        broker.setAutomaticRecoveryEnabled(false);
        assumeThat(refusesTransientQueues(broker)).as("a broker that denies deprecated features").isTrue();
        var context = application.start(List.of(Caches.class), "spring.rabbitmq.addresses=" + application.vhost.amqpUri());
        var warren = context.getBean(WarrenTemplate.class).warren();

        application.handlesAnEvent();
        try (var connection = broker.newConnection()) {
            var channel = connection.createChannel();
            channel.exchangeDeclare("prices", "fanout", true);
            eventually().untilAsserted(() -> {
                channel.basicPublish("prices", "", null, "{\"product\":\"tea\"}".getBytes(UTF_8));
                assertThat(context.getBean(Caches.class).called).containsOnly("anonymous", "durable");
            });
        }

        assertThat(warren.health().get("declarations")).asString().contains("queue temporary", "queue transient");
        assertThat(warren.health().get("broker"))
                .asString()
                .contains("queue temporary", "transient_nonexcl_queues", "not permitted", "durable or exclusive");
        assertThat(warren.isReady()).isFalse();
        assertThat(application.warnings()).noneMatch(it -> it.contains("was lost and will be reopened"));
    }

    private static boolean refusesTransientQueues(ConnectionFactory broker) throws Exception {
        var connection = broker.newConnection();
        try {
            connection.createChannel().queueDeclare("probe", false, false, true, null);
            return false;
        } catch (IOException refused) {
            return true;
        } finally {
            connection.abort();
        }
    }
}
