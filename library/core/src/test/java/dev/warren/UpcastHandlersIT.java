package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unnamed handler has a name and a queue for each version of its event, but is one handler. */
@Tag("slow")
class UpcastHandlersIT {

    @Test
    void a_pause_and_a_rate_limit_also_apply_to_the_old_versions() throws Exception {
        try (var workshop = new Workshop()) {
            Warren warren = workshop.start(workshop.service()
                    .upcast(Note.class, Job.class, it -> new Job(it.name()))
                    .handler(
                            Job.class,
                            handler -> handler.rateLimit(5, Duration.ofSeconds(1))
                                    .transactional((it, transaction) -> Workshop.store(transaction, it.name()))));

            warren.pause("workshop.job.v1");
            workshop.publish(new Note("old"));

            assertThat(warren.health())
                    .containsEntry("handlers", Map.of("workshop.job.v1", "paused", "workshop.note.v1", "paused"))
                    .containsEntry("rateLimits", Map.of("handler workshop.job.v1", "5 per 1s in each instance"));
            warren.resume("workshop.job.v1");
            await().until(workshop::done, it -> it.contains("old"));
        }
    }
}
