package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WaitingRetriesIT {
    @AutoClose
    private final Workshop shop = new Workshop();

    WaitingRetriesIT() throws SQLException {}

    @Test
    void the_gauges_count_the_retries_in_the_outbox_by_their_delay() throws Exception {
        shop.start(failing()
                .retries(Note.class, Retries.times(20, Duration.ofSeconds(10)))
                .on(Note.class, (note, transaction) -> {
                    throw new IllegalStateException("not yet");
                }));

        shop.publish(new Job("a"), new Job("b"), new Note("c"));

        await().untilAsserted(() -> assertThat(List.of("1s", "10s", "60s"))
                .map(it -> shop.meters
                        .get("warren.queue.messages")
                        .tag("queue", "workshop.events.retry." + it)
                        .gauge()
                        .value())
                .containsExactly(0.0, 1.0, 2.0));
    }

    @Test
    void a_later_recovery_still_covers_an_event_that_is_being_retried() throws Exception {
        shop.start(failing().set("messaging.recovery.interval", Duration.ofMillis(400)));
        shop.publish(new Job("a"));
        await().until(() -> shop.meters.get("warren.messages.retried").counter().count() == 1);
        awaitNextMarker();
        List<String> before = shop.texts("select complete_until from warren_markers");

        awaitNextMarker();

        assertThat(shop.texts("select complete_until from warren_markers"))
                .hasSize(1)
                .isEqualTo(before);
    }

    @Test
    void a_retry_whose_binding_is_missing_is_reported_and_sent_once_it_is_back() throws Exception {
        Warren warren = shop.start(shop.service().on(Job.class, (job, transaction) -> {
            if (transaction.message().attempt() == 1) {
                throw new IllegalStateException("not yet");
            }
            Workshop.store(transaction, job.name());
        }));
        try (var broker = new BrokerSetup(shop.vhost)) {
            broker.channel().queueUnbind("workshop.events", "workshop.own", "workshop.events");
            shop.publish(new Job("a"));
            await().until(() -> String.valueOf(warren.health().get("refused")).contains("workshop.own"));

            broker.channel().queueBind("workshop.events", "workshop.own", "workshop.events");
        }

        await().until(shop::done, List.of("a")::equals);
    }

    @Test
    void the_check_of_a_build_with_other_handlers_ignores_postponed_messages() throws Exception {
        Warren warren = shop.start(failing());
        warren.pause("workshop.job.v1");
        shop.publish(new Job("a"));
        String hold = """
                update outbox set said_at = now() + interval '1 hour', claimed_at = now() + interval '59 minutes'
                where said_at > now() and claimed_at < said_at""";
        await().until(() -> warren.transact(it -> Sql.update(it, hold)) == 1);

        assertThat(shop.service().check()).noneMatch(it -> it.contains("waiting retries"));
    }

    private WarrenBuilder failing() {
        return shop.service()
                .retries(Job.class, Retries.times(5, Duration.ofMinutes(1)))
                .on(Job.class, (job, transaction) -> {
                    throw new IllegalStateException("not yet");
                });
    }

    private void awaitNextMarker() throws SQLException {
        List<String> last = shop.texts("select checked_at from warren_markers");
        await().until(() -> !shop.texts("select checked_at from warren_markers").equals(last));
    }
}
