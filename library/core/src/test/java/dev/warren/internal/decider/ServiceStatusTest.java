package dev.warren.internal.decider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.publish.Outbox.Backlog;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceStatusTest {

    private static final Instant OLDEST = Instant.parse("2026-05-04T08:00:00Z");
    private static final Backlog NONE = new Backlog(0, null);
    private static final int CAPACITY = 1000;

    @Test
    void a_service_that_works_says_so() {
        assertThat(new ServiceStatus(null, null, false, true, null, NONE, CAPACITY).describe())
                .isEqualTo(Map.of(
                        "database", "up",
                        "broker", "up",
                        "publishing", true,
                        "consuming", "yes",
                        "outboxPending", 0,
                        "outbox", "empty"));
    }

    @Test
    void without_a_broker_the_outbox_grows_since_its_oldest_message_was_said() {
        var away = new ServiceStatus(null, "ConnectException", false, false, null, new Backlog(12, OLDEST), CAPACITY);

        assertThat(away.describe())
                .containsEntry("broker", "ConnectException")
                .containsEntry("consuming", "no: ConnectException")
                .containsEntry("outbox", "growing: 12 pending, oldest from 2026-05-04T08:00:00Z");
    }

    @Test
    void while_messages_go_out_the_outbox_does_not_grow() {
        var busy = new ServiceStatus(null, null, false, true, null, new Backlog(12, OLDEST), CAPACITY);

        assertThat(busy.describe()).containsEntry("outbox", "publishing: 12 pending, oldest from 2026-05-04T08:00:00Z");
    }

    @Test
    void a_full_outbox_says_what_that_means() {
        var full = new ServiceStatus(null, "gone", false, false, null, new Backlog(CAPACITY, OLDEST), CAPACITY);

        assertThat(full.describe())
                .containsEntry("outbox", "full: 1000 pending, oldest from 2026-05-04T08:00:00Z; commands are rejected");
    }

    @Test
    void a_broker_with_an_alarm_is_there_and_takes_nothing() {
        var blocked = new ServiceStatus(null, null, true, false, null, NONE, CAPACITY);

        assertThat(blocked.describe())
                .containsEntry("broker", "blocked: the broker has a memory or disk alarm and does not accept messages")
                .containsEntry("consuming", "yes")
                .containsEntry("outbox", "empty, but publishing is unavailable");
    }

    @Test
    void a_consumer_that_is_paused_says_why() {
        assertThat(new ServiceStatus("the database is unavailable", null, false, true, null, NONE, CAPACITY).describe())
                .containsEntry("consuming", "paused: the database is unavailable");
        assertThat(new ServiceStatus(null, null, false, true, "mail-server is down", NONE, CAPACITY).describe())
                .containsEntry("consuming", "paused: mail-server is down");
    }
}
