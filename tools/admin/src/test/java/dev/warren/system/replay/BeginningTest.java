package dev.warren.system.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.system.replay.JournalSource.Beginning;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A journal says from when on it is complete. */
class BeginningTest {

    private static final Instant SAID = Instant.parse("2026-11-21T18:00:00Z");

    private final Beginning beginning = new Beginning();

    private static JournalEntry event(long offset, Instant said) {
        return new JournalEntry(
                offset,
                new BasicProperties.Builder()
                        .headers(Map.of("cloudEvents:time", said.toString()))
                        .build(),
                new byte[0]);
    }

    private static JournalEntry bookmark(long offset) {
        return new JournalEntry(
                offset, new BasicProperties.Builder().type("journal.bookmark").build(), new byte[0]);
    }

    @Test
    void one_that_has_lost_nothing_is_complete() {
        beginning.accept(bookmark(0));
        beginning.accept(event(1, SAID));
        assertThat(beginning.completeSince()).isCompletedWithValueMatching(Optional::isEmpty);
    }

    @Test
    void an_empty_one_is_complete() {
        beginning.caughtUp();
        assertThat(beginning.completeSince()).isCompletedWithValueMatching(Optional::isEmpty);
    }

    @Test
    void one_that_was_cut_is_complete_since_its_first_event_also_behind_a_bookmark() {
        beginning.accept(bookmark(7));
        beginning.accept(event(8, SAID));
        beginning.accept(event(9, SAID.plusSeconds(1)));
        assertThat(beginning.completeSince()).isCompletedWithValueMatching(since -> since.equals(Optional.of(SAID)));
    }

    @Test
    void one_that_was_cut_down_to_a_bookmark_has_nothing_of_before() {
        beginning.accept(bookmark(7));
        beginning.caughtUp();
        assertThat(beginning.completeSince())
                .isCompletedWithValueMatching(since -> since.orElseThrow().isAfter(SAID));
    }
}
