package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.slf4j.LoggerFactory;

/** A bank publishes what happens to accounts, and two instances of a statement service consume some of it in order. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OrderedIT {

    @Event(value = "account.booked.v1", ordered = true)
    record Booked(String account, int number) {}

    @Event(value = "account.closed.v1", ordered = true)
    record Closed(String account, int number) {}

    /** Nobody consumes it. */
    @Event(value = "account.renamed.v1", ordered = true)
    record Renamed(String account) {}

    private final TestVhost vhost = TestBroker.freshVhost();
    private final HikariDataSource accounts = Migrated.pool();
    private final HikariDataSource lines = Migrated.pool();
    private final Set<Booked> failing = ConcurrentHashMap.newKeySet();
    private Warren bank;
    private Warren statements;
    private Warren second;

    @BeforeAll
    void open() throws Exception {
        Sql.transact(lines, it -> Sql.update(it, "create table lines (place serial, account text, number int)"));
        bank = service("bank", accounts)
                .publishes(Booked.class, Closed.class, Renamed.class)
                .start();
        publish(new Booked("old", 1));
        await().until(() -> count(accounts, "outbox") == 0);
        statements = statements();
        second = statements();
    }

    @AfterAll
    void close() throws InterruptedException {
        for (var service : List.of(bank, statements, second)) {
            service.close();
        }
        accounts.close();
        lines.close();
        vhost.close();
    }

    @Test
    void a_dead_letter_holds_back_its_own_subject_alone_until_it_is_redriven() throws Exception {
        var letter = park(new Booked("ada", 1));
        publish(new Renamed("ada"), new Booked("ada", 2), new Closed("ada", 3), new Booked("bob", 1));

        awaitLines("bob", 1);
        await().until(() -> count(lines, "held_events") == 2);
        assertThat(lines("ada")).isEmpty();
        assertThat(statements.heldEvents().awaited(10))
                .extracting(it -> it.event().toString())
                .containsExactly(letter.messageId());

        failing.clear();
        statements.deadLetters().redrive(letter.id(), false, "somebody");
        awaitLines("ada", 1, 2, 3);
    }

    @Test
    void nobody_waits_for_what_is_discarded() throws Exception {
        var first = park(new Booked("eve", 1));
        publish(new Booked("eve", 2));
        await().until(() -> count(lines, "held_events") == 1);

        statements.deadLetters().discard(first.id(), "a mistake", "somebody");
        statements.deadLetters().discard(park(new Booked("eve", 3)).id(), "another", "somebody");
        publish(new Booked("eve", 4));

        awaitLines("eve", 2, 4);
    }

    @Test
    void a_restored_dead_letter_holds_back_its_successor_again() throws Exception {
        var letter = park(new Booked("ida", 1));
        statements.deadLetters().discard(letter.id(), "a mistake", "somebody");
        statements.deadLetters().restore(letter.id(), "somebody");

        publish(new Booked("ida", 2));
        await().until(() -> count(lines, "held_events") == 1);
        failing.clear();
        statements.deadLetters().redrive(letter.id(), false, "somebody");

        awaitLines("ida", 1, 2);
    }

    @Test
    void nobody_waits_for_what_was_published_before_the_consumer_came() throws Exception {
        publish(new Booked("old", 2));

        awaitLines("old", 2);
    }

    @Test
    void an_event_that_never_arrives_is_named_and_can_be_skipped() throws Exception {
        Sql.transact(accounts, transaction -> {
            bank.publish(transaction, new Booked("lost", 1));
            return Sql.update(transaction, "delete from outbox where position('lost' in body) > 0");
        });
        publish(new Booked("lost", 2));

        var awaited = await().until(() -> statements.heldEvents().awaited(10), it -> !it.isEmpty());
        var logged = new ListAppender<ILoggingEvent>();
        logged.list = new CopyOnWriteArrayList<>();
        logged.start();
        var logger = (Logger) LoggerFactory.getLogger(HeldEvents.class);
        logger.addAppender(logged);
        statements.heldEvents().skip(awaited.getFirst().event());
        logger.detachAppender(logged);

        assertThat(logged.list)
                .anyMatch(it ->
                        it.getFormattedMessage().contains(awaited.getFirst().event() + " is skipped"));

        awaitLines("lost", 2);
    }

    @Test
    void two_instances_keep_the_order_of_busy_subjects() throws Exception {
        for (int number = 1; number <= 60; number++) {
            publish(new Booked("x", number), new Booked("y", number), new Booked("z", number));
        }

        for (String account : List.of("x", "y", "z")) {
            awaitLines(account, IntStream.rangeClosed(1, 60).boxed().toArray(Integer[]::new));
        }
        assertThat(count(lines, "held_events")).isZero();
    }

    @Test
    void a_consumer_that_catches_up_gets_what_was_published_before_it_came() throws Exception {
        Set<Booked> handled = ConcurrentHashMap.newKeySet();
        try (var tables = (HikariDataSource) TestDatabase.fresh().pool();
                var audit = service("audit", tables)
                        .catchesUp()
                        .on(Booked.class, (booked, transaction) -> handled.add(booked))
                        .start()) {
            await().until(() -> handled.contains(new Booked("old", 1)) && audit.isReady());
        }
    }

    private Warren statements() throws InterruptedException {
        return service("statements", lines)
                .on(Booked.class, (booked, transaction) -> {
                    if (failing.contains(booked)) {
                        throw new IllegalStateException("not now");
                    }
                    write(transaction, booked.account(), booked.number());
                })
                .retries(Booked.class, Retries.NONE)
                .on(Closed.class, (closed, transaction) -> write(transaction, closed.account(), closed.number()))
                .start();
    }

    private static void write(Warren.Transaction transaction, String account, int number) throws SQLException {
        Sql.update(transaction.connection(), "insert into lines (account, number) values (?, ?)", account, number);
    }

    private WarrenBuilder service(String name, DataSource database) {
        return Warren.service(name)
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry());
    }

    private DeadLetter park(Booked event) throws SQLException {
        failing.add(event);
        publish(event);
        return await().until(
                        () -> statements.deadLetters().list(Filter.PARKED, Optional.empty(), 1), it -> !it.isEmpty())
                .getFirst();
    }

    private void publish(Object... events) throws SQLException {
        Sql.transact(accounts, transaction -> {
            for (Object event : events) {
                bank.publish(transaction, event);
            }
            return events;
        });
    }

    private void awaitLines(String account, Integer... numbers) {
        await().untilAsserted(() -> assertThat(lines(account)).containsExactly(numbers));
    }

    private List<Integer> lines(String account) throws SQLException {
        return Sql.select(
                lines,
                "select number from lines where account = ? order by place",
                row -> (int) row.number("number"),
                account);
    }

    private static long count(DataSource database, String table) throws SQLException {
        return Sql.select(database, "select count(*) from " + table, row -> row.number("count"))
                .getFirst();
    }
}
