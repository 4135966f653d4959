package dev.warren.system.admin;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.recovery.Marker;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.system.replay.Target;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class ReplayToAnyServiceIT {

    @Event("book.returned.v1")
    record Returned(String title) {}

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final StringWriter output = new StringWriter();

    @Test
    void missed_events_reach_each_handler_that_existed_when_they_were_published() throws Exception {
        try (var vhost = TestBroker.freshVhost();
                var database = (HikariDataSource) TestDatabase.fresh().pool();
                var admin = vhost.admin()
                        .connections(vhost.host(), vhost.port(), vhost.name())
                        .newConnection()) {
            String uri = vhost.amqpUri().toString();
            WarrenBuilder library = Warren.service("library")
                    .database(database)
                    .broker(uri)
                    .meterRegistry(new SimpleMeterRegistry())
                    .publishes(Returned.class)
                    .on(Returned.class, (it, transaction) -> handled.add("shelve " + it.title()));
            addHandler(library, "fines");
            try (Warren warren = library.start()) {
                warren.awaitBroker(Await.LIMIT);
                publish(warren, "handled");
                for (String queue : List.of("library.events", "library.handler.fines.events")) {
                    admin.createChannel().queueUnbind(queue, "book.events", "book.returned.v1");
                    admin.createChannel().queueUnbind(queue, "book.events", "book.returned.*");
                }
                publish(warren, "missed");
            }
            addHandler(library, "later");
            try (Warren warren = library.start()) {
                warren.awaitBroker(Await.LIMIT);
                // The marker names the new handler once its queue is watched.
                assertThat(Await.until(Await.LIMIT, () -> watchedQueues(database) == 3))
                        .isTrue();

                assertThat(missedBy(vhost, "library", "library.events", "library.handler.fines.events")
                                .consumed())
                        .as("a described service with a handler's queue")
                        .extracting(Marker.Consumed::queue)
                        .contains("library.events", "library.handler.fines.events");
                assertThat(missedBy(vhost, "script", "script.events").isMissed())
                        .as("a described service without the library, and so without a marker")
                        .isTrue();
                assertThat(replay("--missed", "--broker", uri, "--to-queue", "library.events"))
                        .as(output.toString())
                        .isZero();

                warren.awaitIdle(Await.LIMIT);
                assertThat(handled)
                        .containsExactlyInAnyOrder("shelve handled", "fines handled", "shelve missed", "fines missed");
                assertThat(output.toString())
                        .contains("library.handler.later.events has consumed book.returned.v1 only");
            }
            assertThat(replay("--missed", "--broker", uri, "--to-queue", "library.events.dead"))
                    .isOne();
            assertThat(replay("--broker", uri, "--to-queue", "library.events")).isEqualTo(2);
            assertThat(replay("--missed", "--broker", "user:secret", "--to-queue", "library.events"))
                    .isEqualTo(2);
            assertThat(output.toString())
                    .contains("NO_SUCH_QUEUE", "needs --missed")
                    .doesNotContain("secret");
        }
    }

    private static Target missedBy(TestVhost vhost, String name, String... queues) throws Exception {
        Set<String> types = Set.of("book.returned.v1");
        var described = new Participant(
                name, name, types, Set.of(), false, false, Stream.of(queues).collect(toMap(it -> it, it -> types)));
        var broker = vhost.admin().connections(vhost.host(), vhost.port(), vhost.name());
        return Target.missedBy(described.queue(), List.of(described), broker);
    }

    private static int watchedQueues(DataSource database) {
        try {
            return Sql.select(database, "select from warren_subscriptions where watched_queue is not null", row -> true)
                    .size();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void addHandler(WarrenBuilder service, String name) {
        service.handler(
                name,
                Returned.class,
                it -> it.transactional((event, transaction) -> handled.add(name + " " + event.title())));
    }

    private static void publish(Warren warren, String title) throws SQLException, InterruptedException {
        warren.transact(transaction -> {
            warren.publish(transaction, new Returned(title));
            return title;
        });
        warren.awaitIdle(Await.LIMIT);
    }

    private int replay(String... arguments) {
        var writer = new PrintWriter(output, true);
        return new CommandLine(new ReplayCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.concat(Stream.of("--from", "2020-01-01T00:00:00Z"), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
