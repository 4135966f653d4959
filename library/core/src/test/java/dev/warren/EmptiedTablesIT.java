package dev.warren;

import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.publish.LastPublish;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application's tests empty every table that they find. */
@Tag("slow")
class EmptiedTablesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    EmptiedTablesIT() throws SQLException {}

    private Warren start() throws InterruptedException {
        return workshop.start(workshop.service()
                .set("messaging.recovery.interval", Duration.ofMillis(200))
                .on(Job.class, (job, transaction) -> transaction.publish(new Note(job.name())))
                .on(Note.class, (note, transaction) -> store(transaction, note.name())));
    }

    private void truncate() throws SQLException {
        // The table that the service locks first comes first, which avoids a deadlock.
        String tables = "select tablename from pg_tables where schemaname = 'public'"
                + " order by tablename <> 'warren_markers', tablename <> 'inbox'";
        String truncate = "truncate " + String.join(", ", workshop.texts(tables));
        await().ignoreExceptionsMatching(e -> e instanceof SQLException it && "40P01".equals(it.getSQLState()))
                .untilAsserted(() -> workshop.execute(truncate));
    }

    private void assertWorks(Warren warren, String job) throws Exception {
        workshop.publish(new Job(job));
        await().until(() -> workshop.done().equals(List.of(job)));
        await().until(() -> !workshop.texts("select service from warren_markers where cardinality(written) > 2")
                .isEmpty());
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.texts("select gap_id from warren_markers where gap_id is not null"))
                .isEmpty();
        assertThat(warren.health()).doesNotContainKey("gap");
    }

    @Test
    void the_service_continues_and_starts_again_without_a_gap() throws Exception {
        Warren warren = start();
        assertWorks(warren, "first test");

        truncate();
        assertWorks(warren, "second test");

        warren.close();
        truncate();
        assertThat(Sql.transact(workshop.database, new LastPublish()::lastAt)).isNotNull();
        assertWorks(start(), "next context");
    }
}
