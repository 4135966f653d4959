package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database's clock is a month ahead and is corrected while the service runs. */
@Tag("slow")
class ClockSetBackIT {

    /** The row is as if it had been stored during an outage of the broker, just before the correction. */
    private static final String CORRECTION = """
            update outbox set said_at = statement_timestamp() + interval '1 hour',
                claimed_at = statement_timestamp() + interval '1 hour'
            where convert_from(body, 'UTF8') like '%unsent%';
            """ + DatabaseTime.aheadBy(Duration.ZERO);

    @Test
    void recurring_and_unsent_events_continue_and_delayed_ones_are_reported() throws Exception {
        try (var workshop = new Workshop(DatabaseTime.settable())) {
            workshop.execute(DatabaseTime.aheadBy(Duration.ofDays(30)));
            var ticks = new CopyOnWriteArrayList<Instant>();
            Warren warren = workshop.start(workshop.service()
                    .recurring("tick", now -> now.plusSeconds(2), at -> new Note(at.toString()))
                    .on(Note.class, (note, transaction) -> ticks.add(Instant.parse(note.name())))
                    .on(Job.class, (job, transaction) -> Workshop.store(transaction, job.name())));
            Instant later = Instant.now().plus(Duration.ofDays(31));
            warren.transact(it -> warren.publishAt(later, it, new Job("delayed")));
            warren.transact(it -> warren.publishAt(later, it, new Job("unsent")));
            await().until(() -> !ticks.isEmpty());

            workshop.execute(CORRECTION);

            Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
            await().until(() -> ticks.stream().filter(tomorrow::isAfter).count() >= 2);
            await().until(() -> workshop.done().contains("unsent"));
            assertThat(warren.health().get("clock")).asString().startsWith("CLOCK_SET_BACK");
            assertThat(workshop.texts("select routing_key from outbox where said_at > now() + interval '1 day'"))
                    .containsExactly("workshop.job.v1");
            assertThat(workshop.done()).containsExactly("unsent");
        }
    }
}
