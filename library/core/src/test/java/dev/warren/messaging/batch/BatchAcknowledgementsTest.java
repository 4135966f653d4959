package dev.warren.messaging.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Envelope;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.database.Forwarding;
import dev.warren.messaging.events.Heard;
import io.opentelemetry.api.trace.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BatchAcknowledgementsTest {

    private final List<Object> acknowledged = new ArrayList<>();
    private final Channel channel = Forwarding.to(this, Channel.class, call -> {
        if (call.name().equals("basicAck")) {
            acknowledged.add(call.arguments()[0]);
        }
        return call.name().equals("hashCode") ? 1 : null;
    });
    private BatchAcknowledgements acknowledgements = new BatchAcknowledgements(512);
    private Instant now = Instant.EPOCH;
    private long tag;

    @Test
    void a_steady_flow_is_acknowledged_twice_a_second() {
        for (int i = 0; i < 11; i++) {
            finish(event(10));
            now = now.plusMillis(100);
        }
        assertThat(acknowledged).containsExactly(1L, 6L, 11L);
    }

    @Test
    void the_last_deliveries_are_acknowledged_as_soon_as_no_more_arrive() {
        finish(event(10));
        finish(event(10));
        acknowledgements.add(List.of());
        acknowledgements.sendIfDue(now);
        assertThat(acknowledged).containsExactly(1L, 2L);
    }

    @Test
    void a_small_prefetch_never_waits_for_an_acknowledgement() {
        acknowledgements = new BatchAcknowledgements(1);
        finish(event(10));
        finish(event(10));
        assertThat(acknowledged).containsExactly(1L, 2L);
    }

    @Test
    void large_and_skipped_messages_are_acknowledged_at_once() {
        finish(event(10));
        finish(event(MessageSize.SMALL + 1));
        finish(new Arrival.Skipped<>(delivery(10), () -> acknowledged.add("callback")));
        assertThat(acknowledged).containsExactly(1L, 2L, 3L, "callback");
    }

    private void finish(Arrival<String, String> arrival) {
        acknowledgements.add(List.of(arrival));
        acknowledgements.sendIfDue(now);
    }

    private Arrival<String, String> event(int bytes) {
        var event = new Heard(new UUID(0, tag), "ping.sent.v1", "ping", 1, now);
        return new Arrival.Event<>(delivery(bytes), event, "ping", Span.getInvalid());
    }

    private Delivery delivery(int bytes) {
        return new Delivery(channel, new Envelope(++tag, false, "", ""), new BasicProperties(), new byte[bytes]);
    }
}
