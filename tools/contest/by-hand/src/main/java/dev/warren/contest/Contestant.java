package dev.warren.contest;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/** One way to store an order and publish its event, with the exchange and the routing key below. */
interface Contestant extends AutoCloseable {

    String EXCHANGE = "order.events";
    String EVENT = "order.placed.v1";

    int THREADS = 8;

    /** So that the event has 300 bytes. */
    String ITEM = "x".repeat(242);

    /**
     * Stores the order and its event, a JSON object with both arguments, in one transaction. Returns after the commit.
     * Several threads call it at once.
     */
    void place(UUID order, String item) throws Exception;

    interface Start {
        Contestant with(DataSource database, ConnectionFactory broker) throws Exception;
    }

    /**
     * Runs a contestant until the end of its input. Each line has a rate of orders per second, or 0 for full speed, and a
     * number of seconds. The answer is the number of placed orders.
     */
    static void run(Start start) throws Exception {
        var commands = new Commands();
        var broker = new ConnectionFactory();
        broker.setUri(System.getenv("CONTEST_BROKER"));
        try (var database = new HikariDataSource()) {
            database.setJdbcUrl(System.getenv("CONTEST_DATABASE"));
            database.setMaximumPoolSize(2 * THREADS);
            try (var contestant = start.with(database, broker)) {
                commands.answer("ready");
                for (String line = commands.next(); line != null; line = commands.next()) {
                    String[] words = line.split(" ");
                    commands.answer(place(contestant, Integer.parseInt(words[0]), Integer.parseInt(words[1])));
                }
            }
        }
    }

    private static int place(Contestant contestant, int perSecond, int seconds)
            throws ExecutionException, InterruptedException {
        var placed = new AtomicInteger();
        long from = System.nanoTime();
        long lasting = seconds * 1_000_000_000L;
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            var all = new ArrayList<Future<?>>();
            for (int thread = 0; thread < THREADS; thread++) {
                int first = thread;
                all.add(threads.submit(() -> {
                    long due = perSecond == 0 ? 0 : first * 1_000_000_000L / perSecond;
                    while (due < lasting) {
                        for (long now = System.nanoTime() - from; now < due; now = System.nanoTime() - from) {
                            LockSupport.parkNanos(due - now);
                        }
                        contestant.place(UUID.randomUUID(), ITEM);
                        placed.incrementAndGet();
                        due = perSecond == 0 ? System.nanoTime() - from : due + THREADS * 1_000_000_000L / perSecond;
                    }
                    return null;
                }));
            }
            for (var thread : all) {
                thread.get();
            }
        }
        return placed.get();
    }

    /** The row that every contestant stores. */
    static void insert(Connection transaction, UUID order) throws SQLException {
        try (var insert = transaction.prepareStatement("insert into orders (id) values (?)")) {
            insert.setObject(1, order);
            insert.executeUpdate();
        }
    }
}
