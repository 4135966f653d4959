package dev.warren;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.impl.ContentHeaderPropertyWriter;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.spi.ScheduledEvents;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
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

    @Test
    void the_retries_for_deleted_queues_follow_their_handler_or_become_dead_letters() throws Exception {
        Warren.Handler<Job> fails = (job, transaction) -> {
            throw new IllegalStateException("not yet");
        };
        Retries later = Retries.times(3, Duration.ofHours(1));
        try (Warren before = shop.start(shop.service()
                .handler(Job.class, it -> it.concurrency(2).retries(later).transactional(fails))
                .handler("export", Job.class, it -> it.retries(later).transactional(fails)))) {
            shop.publish(new Job("a"), new Job("b"));
            await().until(() ->
                    shop.texts("select id from outbox where said_at > now()").size() == 4);
        }
        try (var warnings = new Warnings();
                var queues = new Queues(shop)) {
            Warren after = shop.start(shop.service().on(Job.class, (job, it) -> Workshop.store(it, job.name())));
            await().until(() ->
                    warnings.containing("2 retries for it still wait").size() == 1);
            shop.execute("update warren_instances set removed_before = now()");
            queues.channel.queueDelete("workshop.handler.workshop.job.v1.events");
            queues.channel.queueDelete("workshop.handler.export.events");

            var waiting = after.unwrap(Operations.class).scheduledEvents();
            for (var retry : waiting.list(ScheduledEvents.Kind.RETRY, ScheduledEvents.Position.START, 10)) {
                after.transact(it -> waiting.retryNow(it, retry.id()));
            }
            await().untilAsserted(() -> assertThat(shop.texts("select handler from dead_letters"))
                    .containsExactly("workshop/export", "workshop/export"));
        }

        await().untilAsserted(() -> assertThat(shop.done()).containsExactlyInAnyOrder("a", "b"));
    }

    /** Run it with {@code -Damqp-client.version=5.25.0} for a client that does not shorten the property. */
    @Test
    void a_message_with_a_malformed_property_is_retried_and_parked_like_any_other() throws Exception {
        shop.start(shop.service()
                .retries(Job.class, Retries.times(1, Duration.ofMillis(1)))
                .on(Job.class, (job, transaction) -> {
                    throw new IllegalStateException("never");
                }));
        String placeholder = "x".repeat(86);
        var malformed = new BasicProperties() {
            @Override
            public void writePropertiesTo(ContentHeaderPropertyWriter writer) throws IOException {
                var valid = new BasicProperties.Builder()
                        .contentType("application/cloudevents+json")
                        .correlationId(placeholder);
                String bytes = new String(WireProperties.write(valid.build()), ISO_8859_1);
                for (byte it : bytes.replace(placeholder, "\u00ff".repeat(86)).getBytes(ISO_8859_1)) {
                    writer.writeOctet(it);
                }
            }
        };
        String event = """
                {"specversion": "1.0", "id": "%s", "source": "/other", "type": "workshop.job.v1",
                 "sequence": "1", "subject": "a", "time": "2030-01-01T00:00:00Z", "data": {"name": "a"}}""".formatted(UUID.randomUUID());

        try (var queues = new Queues(shop)) {
            queues.channel.basicPublish("", "workshop.events", malformed, event.getBytes(UTF_8));
            assertThat(shop.awaitDeadLetters(1).getFirst().attempts()).isEqualTo(2);
        }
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
