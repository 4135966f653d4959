package dev.warren.system.chaos;

import dev.warren.system.rig.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the customers' orders in the database twice a second. While it is unavailable, the count stays the same. */
final class Sampler implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Sampler.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** The warehouse's orders have no key. */
    private static final String ENDED =
            "select count(*) from orders where status in ('CONFIRMED', 'CANCELLED') and idempotency_key is not null";

    private final Database database;
    private final IntSupplier accepted;
    private final List<Sample> samples = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private @Nullable Connection connection;
    private long ended;
    private volatile long start;

    Sampler(Database database, IntSupplier accepted) {
        this.database = database;
        this.accepted = accepted;
    }

    void start() {
        start = System.nanoTime();
        timer.scheduleAtFixedRate(this::sample, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    Duration now() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    synchronized List<Sample> samples() {
        return List.copyOf(samples);
    }

    private void sample() {
        try {
            if (connection == null) {
                connection = database.connect("order-service");
                try (var sql = connection.createStatement()) {
                    sql.execute("set statement_timeout = '400ms'");
                }
            }
            try (var sql = connection.createStatement();
                    var count = sql.executeQuery(ENDED)) {
                count.next();
                ended = count.getLong(1);
            }
        } catch (SQLException e) {
            log.debug("Could not count the orders: {}", e.getMessage());
            drop();
        }
        var sample = new Sample(now(), accepted.getAsInt(), ended);
        synchronized (this) {
            samples.add(sample);
        }
    }

    private void drop() {
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                log.debug("Could not close a broken database connection: {}", e.getMessage());
            }
            connection = null;
        }
    }

    @Override
    public void close() {
        timer.close();
        drop();
    }

    /** The numbers of accepted and of finished orders at one moment. */
    record Sample(Duration at, long accepted, long ended) {}
}
