package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.MessagingConfiguration.OutboxConfiguration;
import dev.warren.internal.support.Settings;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RelayFailureIT {
    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    @Test
    void a_message_that_the_relay_dropped_in_a_failure_is_accepted_from_the_sweep_again() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost.amqpUri());
        factory.setAutomaticRecoveryEnabled(false);
        var hasFailed = new AtomicBoolean();
        // The relay calls it between taking a message and publishing it.
        Predicate<Message> failsOnce = message -> {
            if (!hasFailed.getAndSet(true)) {
                throw new InternalError("the relay failed");
            }
            return false;
        };
        var settings = Settings.read(OutboxConfiguration.class, (name, type) -> null);
        var id = UUID.randomUUID();
        var message = new Message(
                id,
                "",
                "jobs",
                new BasicProperties.Builder().messageId(id.toString()).build(),
                new byte[1]);
        try (var link = new ReconnectingConnection("publishes", factory::newConnection);
                var relay = new Relay(link, failsOnce, settings, Tracing.none());
                var connection = factory.newConnection()) {
            var channel = connection.createChannel();
            channel.queueDeclare("jobs", true, false, false, null);
            link.start();
            relay.start();

            await().until(() -> {
                relay.offer(List.of(message));
                return relay.takeConfirmed().contains(id);
            });

            assertThat(channel.messageCount("jobs")).isOne();
        }
    }
}
