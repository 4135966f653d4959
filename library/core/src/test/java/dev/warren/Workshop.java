package dev.warren;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.DeadLetters;
import dev.warren.messaging.deadletters.Filter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** A service with its own database and vhost, for tests of handlers. */
final class Workshop implements AutoCloseable {

    @Event("workshop.job.v1")
    record Job(String name) {}

    @Event("workshop.note.v1")
    record Note(String name) {}

    @Event(value = "workshop.step.v1", ordered = true)
    record Step(String subject, int number) {}

    final TestVhost vhost = TestBroker.freshVhost();
    final HikariDataSource database;
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<Warren> instances = new ArrayList<>();

    Workshop() throws SQLException {
        this(Migrated.pool());
    }

    /** @param database the pool of a new database, which is closed together with the workshop */
    Workshop(HikariDataSource database) throws SQLException {
        this.database = database;
        execute("create table done (position serial, name text unique)");
    }

    /** For a test that needs a database without Warren's tables. */
    static Workshop unmigrated() throws SQLException {
        return new Workshop((HikariDataSource) TestDatabase.fresh().pool());
    }

    WarrenBuilder service() {
        return Warren.service("workshop")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(meters)
                .publishes(Job.class, Note.class, Step.class);
    }

    Warren start(WarrenBuilder service) throws InterruptedException {
        Warren warren = service.start();
        instances.add(warren);
        warren.awaitBroker(Await.LIMIT);
        return warren;
    }

    /** Publishes in one transaction through the instance that started last. */
    void publish(Object... events) throws SQLException {
        Sql.transact(database, transaction -> {
            for (Object event : events) {
                instances.getLast().publish(transaction, event);
            }
            return events;
        });
    }

    static Object[] jobs(int count) {
        return IntStream.range(0, count).mapToObj(i -> new Job("job " + i)).toArray();
    }

    static void store(Warren.Transaction transaction, String name) throws SQLException {
        Sql.update(transaction.connection(), "insert into done (name) values (?)", name);
    }

    /** What the handlers have committed, in order. */
    List<String> done() throws SQLException {
        return texts("select name from done order by position");
    }

    List<String> texts(String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }

    void execute(String statement) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, statement));
    }

    /** Returns when the pool has all its connections, and so is not opening one. */
    void fillPool() throws SQLException {
        var borrowed = new ArrayList<Connection>();
        while (database.getHikariPoolMXBean().getTotalConnections() < database.getMaximumPoolSize()) {
            borrowed.add(database.getConnection());
        }
        for (Connection connection : borrowed) {
            connection.close();
        }
    }

    /** Waits for this many dead letters and returns them whole. */
    List<DeadLetter> awaitDeadLetters(int count) throws SQLException {
        DeadLetters letters = instances.getLast().deadLetters();
        var whole = new ArrayList<DeadLetter>();
        for (var letter :
                await().until(() -> letters.list(Filter.PARKED, Optional.empty(), 100), it -> it.size() == count)) {
            whole.add(letters.find(letter.id()));
        }
        return whole;
    }

    /** Blocks a handler until the test opens the gate. */
    static void pass(CountDownLatch gate) {
        try {
            gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted at the gate", e);
        }
    }

    /** Throws as Kotlin and Lombok can. */
    @SuppressWarnings("unchecked")
    static <T extends Throwable> void throwUndeclared(Throwable failure) throws T {
        throw (T) failure;
    }

    @Override
    public void close() throws InterruptedException {
        for (Warren warren : instances) {
            warren.close();
        }
        database.close();
        vhost.close();
    }
}
