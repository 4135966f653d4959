package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.NoOpMetricsCollector;
import com.rabbitmq.client.impl.AMQCommand;
import com.rabbitmq.client.impl.ChannelN;
import dev.warren.Workshop.Job;
import dev.warren.internal.amqp.Subscription;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The broker's cancellation has no reason, so the log must not claim one that is false. */
@Tag("slow")
class CancelledConsumerIT {
    private static final String QUEUE = "workshop.events";

    private record Registration(ChannelN channel, String tag) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    @AutoClose
    private final Warnings warnings = new Warnings();

    private final List<Registration> consumers = new CopyOnWriteArrayList<>();

    CancelledConsumerIT() throws SQLException {}

    @Test
    void the_log_names_the_timeout_if_the_queue_exists_and_consuming_continues() throws Exception {
        ConnectionFactory broker =
                EngineOptions.connectionFactory(workshop.vhost.amqpUri().toString());
        broker.setMetricsCollector(new NoOpMetricsCollector() {
            @Override
            public void basicConsume(Channel channel, String tag, boolean autoAck) {
                if (Subscription.queueOf(tag).equals(QUEUE)) {
                    consumers.add(new Registration((ChannelN) channel, tag));
                }
            }
        });
        workshop.start(workshop.service()
                .broker(broker)
                .on(Job.class, (it, transaction) -> Workshop.store(transaction, it.name())));

        // Only RabbitMQ 4.3 and newer cancel after a consumer timeout, so the client is given their command.
        Registration first = consumers.getLast();
        first.channel()
                .processAsync(new AMQCommand(new AMQP.Basic.Cancel.Builder()
                        .consumerTag(first.tag())
                        .nowait()
                        .build()));
        await().until(() -> !first.equals(consumers.getLast()));
        workshop.publish(new Job("later"));

        await().until(() -> workshop.done().equals(List.of("later")));
        assertThat(warnings.containing("although the queue exists"))
                .anyMatch(it -> it.contains(QUEUE) && it.contains("consumer timeout"));
    }
}
