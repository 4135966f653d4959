package dev.warren.edge.deadletters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.deadletters.DeadLetter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeadLetterViewTest {

    @Test
    void a_header_that_was_sent_as_bytes_is_shown_as_text() {
        var properties = new BasicProperties.Builder()
                .headers(Map.of("tenant", "north".getBytes(UTF_8), "priority", 3))
                .build();
        var letter = new DeadLetter(
                UUID.randomUUID(),
                "m1",
                null,
                "no flour",
                "bakery",
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                DeadLetter.Status.PARKED,
                1,
                properties,
                new byte[0],
                0);

        assertThat(DeadLetterView.of(letter, List.of()).headers()).isEqualTo(Map.of("tenant", "north", "priority", 3));
    }
}
