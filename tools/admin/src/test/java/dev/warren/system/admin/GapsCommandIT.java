package dev.warren.system.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.internal.recovery.StoredGap;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class GapsCommandIT {

    @Event("book.returned.v1")
    record Returned(String title) {}

    private final List<String> handled = new CopyOnWriteArrayList<>();

    @Test
    void a_gap_is_dismissed_and_recovered_through_the_database_alone() throws Exception {
        try (var vhost = TestBroker.freshVhost();
                var database = (HikariDataSource) TestDatabase.fresh().pool();
                var admin = vhost.admin()
                        .connections(vhost.host(), vhost.port(), vhost.name())
                        .newConnection()) {
            var stored = new StoredGap(database, "library");
            assertThat(gaps(stored, "list")).contains("No added service has an open gap");
            try (Warren warren = Warren.service("library")
                    .database(database)
                    .broker(vhost.amqpUri().toString())
                    .meterRegistry(new SimpleMeterRegistry())
                    .set("messaging.recovery.interval", Duration.ofMillis(100))
                    .publishes(Returned.class)
                    .on(Returned.class, (it, transaction) -> handled.add(it.title()))
                    .start()) {
                warren.awaitBroker(Await.LIMIT);
                admin.createChannel().queueUnbind("library.events", "book.events", "book.returned.v1");
                admin.createChannel().queueUnbind("library.events", "book.events", "book.returned.*");

                assertThat(gaps(stored, "dismiss", lose(warren, stored, "dismissed")))
                        .contains("The gap of library is dismissed");
                assertThat(stored.find()).isEmpty();

                String id = lose(warren, stored, "recovered");
                assertThat(gaps(stored, "list")).contains("library: " + id, "REQUESTED");
                assertThat(gaps(stored, "recover", UUID.randomUUID().toString()))
                        .contains("NOT_FOUND");
                assertThat(gaps(stored, "recover", id)).contains("library delivers");

                assertThat(Await.until(Await.LIMIT, () -> !handled.isEmpty())).isTrue();
                warren.awaitIdle(Await.LIMIT);
                assertThat(handled).containsExactly("recovered");
                String audit = "select action from warren_console_audit where actor = './warren gaps' order by at";
                assertThat(Sql.select(database, audit, row -> row.text("action")))
                        .containsExactly("DISMISSED", "RECOVERED");
            }
        }
    }

    /** Publishes an event that reaches only the journal, and returns the id of its gap. */
    private static String lose(Warren warren, StoredGap stored, String title) throws Exception {
        warren.transact(transaction -> {
            warren.publish(transaction, new Returned(title));
            return title;
        });
        warren.awaitIdle(Await.LIMIT);
        warren.recovery().suspect(Instant.EPOCH);
        return stored.find().orElseThrow().id().toString();
    }

    private static String gaps(StoredGap stored, String... arguments) {
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        new CommandLine(new GapsCommand(() -> List.of(stored)))
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        return output.toString();
    }
}
