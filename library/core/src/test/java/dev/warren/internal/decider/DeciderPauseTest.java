package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.messaging.States;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeciderPauseTest {

    private static class WithoutDeadlines implements States<String, String, String> {
        @Override
        public Map<String, String> load(Connection transaction, Collection<String> inputs) {
            return Map.of();
        }

        @Override
        public void save(Connection transaction, Collection<Change<String>> changes) {}
    }

    private static class WithDeadlines extends WithoutDeadlines {
        @Override
        public List<String> due(Connection connection, Instant now, int limit) {
            return List.of("expired");
        }
    }

    private static class Postponing extends WithDeadlines {
        @Override
        public void postpone(Connection transaction, Duration by) {}
    }

    @Test
    void a_decider_whose_deadlines_would_expire_during_a_pause_cannot_be_paused() {
        assertThat(DeciderPause.refusal(new WithDeadlines()))
                .hasValueSatisfying(it -> assertThat(it).contains("WithDeadlines", "Implement States.postpone"));
    }

    @Test
    void a_generated_subclass_does_not_hide_the_missing_method() {
        class Repository$$Proxy extends WithDeadlines {
            @Override
            public void postpone(Connection transaction, Duration by) throws SQLException {
                super.postpone(transaction, by);
            }
        }

        assertThat(DeciderPause.refusal(new Repository$$Proxy())).isPresent();
    }

    @Test
    void a_decider_that_extends_its_deadlines_or_has_none_can_be_paused() {
        assertThat(DeciderPause.refusal(new Postponing())).isEmpty();
        assertThat(DeciderPause.refusal(new WithoutDeadlines())).isEmpty();
    }
}
