package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.CauseTimes;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.ReceivedEvent;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An erasure drops only the events that were sent before it. */
class ErasedDeliveriesTest {

    private static final Instant ERASED = Instant.parse("2027-01-01T00:00:00.500Z");
    private static final Instant BEHIND = ERASED.minusMillis(200);

    private static UUID idAt(Instant time) {
        return new UUID((time.toEpochMilli() << 16) | 0x7000, Long.MIN_VALUE);
    }

    private static Instant sentBy(String cause) {
        var event = new ReceivedEvent(idAt(BEHIND), "shop.clean-up.v1", "data", 1, BEHIND);
        var properties = new BasicProperties.Builder()
                .headers(Map.of("cloudEvents:causationid", cause))
                .build();
        return ErasedDeliveries.sentBy(event, properties);
    }

    @Test
    void a_clean_up_is_not_older_than_its_erasure_if_the_clock_of_its_publisher_is_behind() {
        assertThat(sentBy(idAt(ERASED).toString())).isEqualTo(ERASED);
    }

    @Test
    void the_time_of_an_erasure_is_passed_on_while_the_clocks_are_behind() {
        var first = new BasicProperties.Builder()
                .headers(Map.of("cloudEvents:causationid", idAt(ERASED).toString()))
                .build();
        UUID id = idAt(BEHIND);
        var second = new BasicProperties.Builder()
                .messageId(id.toString())
                .headers(Map.of("cloudEvents:specversion", "1.0", "cloudEvents:id", id.toString()))
                .build();

        Message sent = CauseTimes.inherit(
                new Message(id, "events", "shop.clean-up.v1", second, new byte[0]),
                Delivery.stored(first, new byte[0]));

        assertThat(CauseTimes.latest(sent.properties())).isEqualTo(ERASED);
    }

    @Test
    void a_cause_that_is_earlier_or_has_no_time_changes_nothing() {
        assertThat(sentBy(idAt(BEHIND.minusSeconds(1)).toString())).isEqualTo(BEHIND);
        assertThat(sentBy("ffffffff-ffff-4fff-8fff-ffffffffffff")).isEqualTo(BEHIND);
        assertThat(sentBy("order 4711")).isEqualTo(BEHIND);
    }
}
