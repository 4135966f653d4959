package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Step;
import dev.warren.internal.consume.HeldEventSweep;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.publish.Outgoing;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When events stop waiting although no further event arrives. {@link OrderedIT} covers redrives, discards and skips. */
@Tag("slow")
class HeldEventsIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final AtomicBoolean isFirstFailing = new AtomicBoolean();

    HeldEventsIT() throws SQLException {}

    private WarrenBuilder service() {
        return workshop.service()
                .retries(Step.class, Retries.NONE)
                .handler(
                        "assembly",
                        Step.class,
                        it -> it.transactional((step, transaction) -> {
                            if (step.number() == 1 && isFirstFailing.get()) {
                                throw new IllegalStateException("the first step fails");
                            }
                            Workshop.store(transaction, "step " + step.number());
                        }));
    }

    private Warren start() throws Exception {
        Warren warren = workshop.start(service());
        workshop.execute("update ordered_types set since = since - interval '1 year'");
        return warren;
    }

    private void lose(Instant publishedAt) throws SQLException {
        var id = new UUID(publishedAt.toEpochMilli() << 16 | 0x7123, -7);
        workshop.execute("insert into ordered_subjects values ('%s', 'workshop.step.v1=%s', now())"
                .formatted(Subjects.id("chair"), id));
    }

    private void publishAndAwaitHeld(int from, int to) throws SQLException {
        workshop.publish(IntStream.rangeClosed(from, to)
                .mapToObj(i -> new Step("chair", i))
                .toArray());
        await().until(() -> held() == to - from + 1);
    }

    private int held() throws SQLException {
        return workshop.texts("select message_id from held_events").size();
    }

    /** Returns the number of events that a sweep releases at that time. The outbox sweep sends them. */
    private int sweep(Instant now) throws SQLException {
        var released = new ArrayList<Object>();
        var relay = new Outgoing(1) {
            @Override
            public boolean isPublishing() {
                return true;
            }

            @Override
            public void send(List<Message> committed) {
                released.addAll(committed);
            }
        };
        new HeldEventSweep(service().participant(), workshop.database, relay).runOnce(now);
        return released.size();
    }

    /** Runs a sweep instead of waiting for the service's next one, and lets the claims on the released events expire. */
    private void sweepNow() throws SQLException {
        sweep(Instant.now());
        workshop.execute("update outbox set claimed_at = claimed_at - interval '5 seconds'");
    }

    private static List<String> steps(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(i -> "step " + i).toList();
    }

    @Test
    void a_restored_publisher_repeats_no_effect_and_its_new_events_are_not_held() throws Exception {
        Warren warren = workshop.start(service());
        warren.transact(it -> {
            warren.publish(it, new Step("chair", 1));
            Sql.update(it, "create table outbox_backup as select * from outbox");
            return Sql.update(it, "create table subjects_backup as select * from ordered_subjects");
        });
        workshop.publish(new Step("chair", 2), new Step("chair", 3));
        await().until(() -> workshop.done().equals(steps(1, 3))
                && workshop.texts("select id from outbox").isEmpty());

        workshop.execute("""
                delete from ordered_subjects;
                insert into ordered_subjects select * from subjects_backup;
                insert into outbox select * from outbox_backup""");
        workshop.publish(new Step("chair", 4), new Step("chair", 5));

        await().until(() -> workshop.texts("select id from outbox").isEmpty());
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.done()).isEqualTo(steps(1, 5));
        assertThat(held()).isZero();
        assertThat(workshop.texts("select id from dead_letters")).isEmpty();
    }

    @Test
    void events_wait_for_a_missing_one_of_any_age_until_it_is_skipped() throws Exception {
        Warren warren = start();
        workshop.execute("insert into inbox values (gen_random_uuid(), now() - interval '25 days')");
        lose(Instant.now().minus(Duration.ofDays(20)));
        publishAndAwaitHeld(1, 3);

        assertThat(sweep(Instant.now().plus(Duration.ofDays(365)))).isZero();

        warren.heldEvents().skip(warren.heldEvents().awaited(1).getFirst().event());
        await().until(() -> workshop.done().equals(steps(1, 3)));
    }

    @Test
    void an_event_that_the_inbox_may_have_forgotten_is_not_missing() throws Exception {
        start();
        workshop.execute("insert into inbox values (gen_random_uuid(), now() - interval '25 days')");
        lose(Instant.now().minus(Duration.ofDays(40)));

        workshop.publish(new Step("chair", 1));

        await().until(() -> workshop.done().equals(steps(1, 1)));
    }

    @Test
    void only_an_unfinished_event_is_remembered_for_a_skip_after_eight_days() throws Exception {
        workshop.start(service().set("messaging.retention.interval", Duration.ofSeconds(1)));
        isFirstFailing.set(true);
        workshop.publish(new Step("chair", 1));
        workshop.awaitDeadLetters(1);
        publishAndAwaitHeld(2, 2);

        workshop.execute("""
                insert into warren_waiting_events values (gen_random_uuid(), gen_random_uuid(), '', gen_random_uuid(), now());
                update warren_waiting_events set at = now() - interval '9 days'""");

        await().untilAsserted(() -> assertThat(workshop.texts("select type from warren_waiting_events"))
                .containsExactly("workshop.step.v1", "workshop.step.v1"));
    }

    @Test
    void a_long_old_line_still_waits_for_its_own_released_events() throws Exception {
        start();
        lose(Instant.now().minus(Duration.ofDays(7)));
        publishAndAwaitHeld(1, 105);
        assertThat(sweep(Instant.now())).isZero();

        // By then every event of the line is older than the order of its type.
        workshop.execute("update ordered_types set since = now() + interval '99 days'");
        Instant later = Instant.now().plus(Duration.ofDays(100));
        int released = sweep(later);

        assertThat(released).isBetween(1, 100);
        assertThat(sweep(later)).isZero();
        assertThat(held()).isEqualTo(105 - released);
    }

    @Test
    void events_wait_for_a_dead_letter_of_any_age() throws Exception {
        start();
        isFirstFailing.set(true);
        workshop.publish(new Step("chair", 1));
        workshop.awaitDeadLetters(1);
        publishAndAwaitHeld(2, 2);

        assertThat(sweep(Instant.now().plus(Duration.ofDays(365)))).isZero();
    }

    @Test
    void events_continue_if_a_skip_was_cut_short_after_its_inbox_entry() throws Exception {
        start();
        lose(Instant.now());
        publishAndAwaitHeld(1, 1);

        workshop.execute("insert into inbox select waits_for::uuid, now() from held_events");
        sweepNow();

        await().until(() -> workshop.done().equals(steps(1, 1)));
    }

    @Test
    void events_do_not_keep_waiting_for_one_that_was_published_before_the_type_became_ordered() throws Exception {
        start();
        lose(Instant.now().minusSeconds(60));
        publishAndAwaitHeld(1, 1);

        workshop.execute("update ordered_types set since = now()");
        sweepNow();

        await().until(() -> workshop.done().equals(steps(1, 1)));
    }

    @Test
    void an_event_waits_for_nothing_after_ninety_days_without_one() throws Exception {
        workshop.start(service().set("messaging.retention.interval", Duration.ofSeconds(1)));
        lose(Instant.now());
        workshop.execute("update ordered_subjects set last_at = now() - interval '91 days'");
        await().until(() ->
                workshop.texts("select subject from ordered_subjects").isEmpty());

        workshop.publish(new Step("chair", 1));

        await().until(() -> workshop.done().equals(steps(1, 1)));
    }
}
