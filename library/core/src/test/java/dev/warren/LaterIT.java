package dev.warren;

import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A library reminds its readers, and counts its books every few seconds. */
@Tag("slow")
class LaterIT {

    @Event("book.overdue.v1")
    record Overdue(String book) {}

    @Event("book.counted.v1")
    record Counted(Instant at) {}

    private record Heard(Object event, Instant at) {}

    private final DataSource books = Migrated.pool();
    private final List<Heard> consumed = new CopyOnWriteArrayList<>();

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    private WarrenBuilder library() {
        return Warren.service("library")
                .database(books)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .publishes(Overdue.class, Counted.class)
                .on(Overdue.class, (event, transaction) -> consumed.add(new Heard(event, Instant.now())))
                .on(Counted.class, (event, transaction) -> consumed.add(new Heard(event, Instant.now())));
    }

    @Test
    void what_is_said_for_later_goes_out_then_unless_it_is_taken_back() throws Exception {
        Instant due;
        UUID inAYear;
        try (var library = library().start()) {
            due = Instant.now().plusSeconds(4);
            publishAt(library, due, "Emma");
            UUID returned = publishAt(library, due, "Persuasion");
            assertThat(cancel(library, returned)).isTrue();
            assertThat(cancel(library, returned)).isFalse();
            inAYear = publishAt(library, due.plus(Duration.ofDays(365)), "Ulysses");
        }
        // Whoever runs then publishes it.
        try (var library = library().start()) {
            await().until(() -> !consumed.isEmpty());
            assertThat(consumed).extracting(Heard::event).containsExactly(new Overdue("Emma"));
            assertThat(consumed.getFirst().at()).isAfterOrEqualTo(due);
            // What is not due is no backlog.
            await().until(() -> library.health().get("outboxPending").equals(0));
            assertThat(cancel(library, inAYear)).isTrue();
        }
    }

    private UUID publishAt(Warren library, Instant due, String book) throws Exception {
        return Sql.transact(books, transaction -> library.publishAt(due, transaction, new Overdue(book)));
    }

    private boolean cancel(Warren library, UUID later) throws Exception {
        return Sql.transact(books, transaction -> library.cancel(transaction, later));
    }

    @Test
    void what_comes_again_and_again_is_said_once_each_time_however_many_instances_there_are() throws Exception {
        WarrenBuilder counting =
                library().recurring(now -> now.truncatedTo(SECONDS).plusSeconds(2), Counted::new);
        try (var one = counting.start();
                var other = counting.start()) {
            await().until(() -> one.isReady() && other.isReady());
            await().until(() -> consumed.size() >= 4);
        }
        assertThat(consumed).extracting(Heard::event).doesNotHaveDuplicates();
    }

    @Test
    void whatever_has_no_next_time_is_refused_at_the_start() {
        assertThatThrownBy(() -> library().recurring(now -> now, Counted::new).start())
                .hasMessageContaining("must have a next time after");
    }
}
