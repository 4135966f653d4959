package dev.warren.internal.support;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ProblemLogTest {

    private final ListAppender<ILoggingEvent> appender = new ListAppender<>();
    private final ProblemLog problems;
    private Duration now = Duration.ZERO;

    ProblemLogTest() {
        var logger = (Logger) LoggerFactory.getLogger(UUID.randomUUID().toString());
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(appender);
        appender.start();
        problems = new ProblemLog(logger, () -> now.toNanos());
    }

    @Test
    void a_lasting_problem_is_logged_at_its_start_every_minute_and_at_its_end() {
        for (int second = 0; second < 130; second++) {
            now = Duration.ofSeconds(second);
            problems.occurred("ledger", "full");
        }
        assertThat(problems.current()).containsExactly("full");
        problems.ended("ledger", "has room");
        problems.ended("ledger", "has room");

        assertThat(lines())
                .containsExactly(
                        "full",
                        "full (61 times in 60 s)",
                        "full (121 times in 120 s)",
                        "has room (the problem occurred 130 times in 129 s)");
        assertThat(problems.current()).isEmpty();
    }

    @Test
    void each_cause_of_a_condition_is_logged_and_the_end_only_once() {
        for (String cause : List.of("refused", "no such host", "refused")) {
            problems.occurred(cause, cause);
            now = now.plusSeconds(1);
        }
        problems.allEnded("open");
        problems.allEnded("open");

        assertThat(lines()).containsExactly("refused", "no such host", "open (the problem occurred 3 times in 3 s)");
    }

    @Test
    void subjects_that_come_from_messages_cannot_fill_the_log() {
        for (int i = 0; i < 10_000; i++) {
            problems.occurred("key " + i, "unroutable " + i);
        }

        assertThat(lines()).hasSize(101);
    }

    private List<String> lines() {
        return appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
