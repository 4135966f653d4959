package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackgroundJobsIT {
    private static final SagaDefinition<Job> SAGA = SagaDefinition.of("job", Job.class, Job::name)
            .step("wait", step -> step.completesOn(Job.class).timeout(Duration.ofHours(1)));

    @AutoClose
    private final Workshop workshop = new Workshop();

    BackgroundJobsIT() throws SQLException {}

    @Test
    void the_outbox_is_swept_while_the_thread_of_the_sagas_is_blocked() throws Exception {
        Warren warren = workshop.start(
                workshop.service().saga(SAGA).on(Note.class, (note, it) -> Workshop.store(it, note.name())));

        Sql.transact(workshop.database, blocker -> {
            Sql.update(blocker, "lock table warren_sagas");
            await().until(() -> !workshop.texts(
                            "select pid from pg_locks join pg_stat_activity using (pid) where not granted and datname = current_database() and relation = 'warren_sagas'::regclass")
                    .isEmpty());

            warren.transact(it -> warren.publishAt(Instant.now(), it, new Note("sent by the sweep")));

            await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("sent by the sweep"));
            await().until(() -> workshop.texts("select id from outbox").isEmpty());
            return true;
        });
    }
}
