package dev.warren.system.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.TestBroker;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class JournalPeriodIT {

    @Test
    void a_period_has_the_events_that_arrived_late_but_is_not_read_to_the_journals_end() throws Exception {
        Instant to = Instant.now();
        try (var vhost = TestBroker.freshVhost()) {
            var broker = new ConnectionFactory();
            broker.setUri(vhost.amqpUri());
            try (var connection = broker.newConnection();
                    var channel = connection.createChannel()) {
                channel.queueDeclare(Definitions.JOURNAL, true, false, false, Map.of("x-queue-type", "stream"));
                channel.confirmSelect();
                publish(channel, 1_100, to.plusSeconds(59));
                publish(channel, 999, to.plusSeconds(61));
                publish(channel, 1, to);
                publish(channel, 1_100, to.plusSeconds(61));
                channel.waitForConfirmsOrDie();
            }

            var period = new JournalSource(broker, Instant.EPOCH).until(to);
            var times = new ArrayList<Instant>();
            period.each(it -> it.at().ifPresent(times::add));

            assertThat(times).contains(to).hasSize(3_100);
            assertThat(period.stoppedAt()).contains(to.plusSeconds(61));
        }
    }

    private static void publish(Channel channel, int count, Instant time) throws IOException {
        for (int i = 0; i < count; i++) {
            var properties = new BasicProperties.Builder()
                    .messageId(UUID.randomUUID().toString())
                    .type("order.confirmed.v1")
                    .headers(Map.of("cloudEvents:time", time.toString()));
            channel.basicPublish("", Definitions.JOURNAL, properties.build(), new byte[0]);
        }
    }
}
