package dev.warren.internal.consume;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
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
    void a_cause_that_is_earlier_or_has_no_time_changes_nothing() {
        assertThat(sentBy(idAt(BEHIND.minusSeconds(1)).toString())).isEqualTo(BEHIND);
        assertThat(sentBy("ffffffff-ffff-4fff-8fff-ffffffffffff")).isEqualTo(BEHIND);
        assertThat(sentBy("order 4711")).isEqualTo(BEHIND);
    }
}
