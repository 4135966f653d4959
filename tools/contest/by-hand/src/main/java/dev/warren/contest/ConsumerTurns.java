package dev.warren.contest;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** The main loop of a consuming contestant. */
final class ConsumerTurns {

    interface Start {
        /** Starts consuming. Closing the result must wait for the running transactions. */
        AutoCloseable consumer(Turn turn, DataSource database) throws Exception;
    }

    private ConsumerTurns() {}

    /**
     * Starts a consumer for each {@link Turn} on standard input. Answers when a tenth of the messages is handled and when
     * all are. The next line stops the consumer, which is answered too.
     */
    static void run(Start start) throws Exception {
        var commands = new Commands();
        for (String line = commands.next(); line != null; line = commands.next()) {
            var turn = new Turn(line);
            try (var database = fullPool(turn)) {
                var consumer = start.consumer(turn, database);
                try (consumer) {
                    await(turn.firstTenth);
                    commands.answer("started");
                    await(turn.all);
                    commands.answer("finished");
                    commands.next();
                }
            }
            commands.answer("stopped");
        }
    }

    /** Opens all connections first, which HikariCP would otherwise do during the measurement. */
    private static HikariDataSource fullPool(Turn turn) throws SQLException {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(turn.jdbcUrl);
        pool.setMaximumPoolSize(turn.poolSize);
        var connections = new ArrayList<Connection>();
        while (connections.size() < turn.poolSize) {
            connections.add(pool.getConnection());
        }
        for (var connection : connections) {
            connection.close();
        }
        return pool;
    }

    private static void await(CountDownLatch messages) throws InterruptedException {
        if (!messages.await(2, TimeUnit.MINUTES)) {
            throw new IllegalStateException(
                    "The benchmark timed out after 2 minutes, waiting for the consumer to handle %s more messages"
                            .formatted(messages.getCount()));
        }
    }
}
