package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.support.ProblemLog;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class ReusedSequencesTest {
    private static final Instant MIDNIGHT = Instant.parse("2026-05-04T00:00:00Z");

    private final ProblemLog problems = new ProblemLog(NOPLogger.NOP_LOGGER);
    private final ReusedSequences sequences = new ReusedSequences(problems);

    private UUID handle(String subject, long sequence, int minute, boolean isIgnored) {
        var properties = new BasicProperties.Builder()
                .appId("stock")
                .headers(Map.of("cloudEvents:subject", subject))
                .build();
        var event = new ReceivedEvent(
                UUID.randomUUID(), "stock.counted.v1", "", sequence, MIDNIGHT.plusSeconds(60L * minute));
        var delivery = new Delivery(null, null, properties, new byte[0]);
        sequences.handled(new IncomingEvent(null, delivery, event, event.id(), null, null), isIgnored);
        return event.id();
    }

    @Test
    void a_newer_event_that_is_ignored_with_a_used_sequence_is_reported() {
        handle("bolts", 7, 1, false);
        UUID ignored = handle("bolts", 5, 2, true);

        assertThat(problems.current())
                .singleElement()
                .asString()
                .contains("SEQUENCE_REUSED", ignored.toString(), "sequence is 5", "had 7")
                .doesNotContain("bolts");
    }

    @Test
    void late_events_other_subjects_and_events_that_take_effect_are_not_reported() {
        handle("bolts", 7, 5, false);

        handle("bolts", 6, 4, true);
        handle("nuts", 2, 6, true);
        handle("bolts", 5, 7, false);

        assertThat(problems.current()).isEmpty();
    }

    @Test
    void events_without_sequence_numbers_are_not_reported() {
        handle("bolts", 1, 1, true);
        handle("bolts", 1, 2, true);

        assertThat(problems.current()).isEmpty();
    }

    @Test
    void old_subjects_are_forgotten() {
        for (int i = 0; i <= 10_000; i++) {
            handle("part " + i, 7, 1, false);
        }
        handle("part 0", 5, 2, true);

        assertThat(problems.current()).isEmpty();
    }
}
