package dev.warren.system.chaos;

import dev.warren.system.chaos.Outcome.Sampler.Sample;
import dev.warren.system.chaos.Schedule.Plan;
import dev.warren.system.rig.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What came of a run.
 *
 * @param violations the broken invariants, row by row, and the faults that could not be injected or reverted
 */
record Outcome(Plan plan, List<Done> faults, List<Sampler.Sample> samples, int accepted, List<String> violations) {

    long kinds() {
        return faults.stream().map(done -> done.planned().kind()).distinct().count();
    }

    /** With each fault how long it took to recover from it. */
    List<Done.Recovered> recoveries() {
        var recoveries = new ArrayList<Done.Recovered>();
        for (int n = 0; n < faults.size(); n++) {
            Done fault = faults.get(n);
            Duration until = n + 1 < faults.size()
                    ? faults.get(n + 1).begun()
                    : samples.getLast().at();
            recoveries.add(
                    new Done.Recovered(fault, Recovery.of(samples, plan.ordersPerSecond(), fault.begun(), until)));
        }
        return recoveries;
    }

    @Override
    public String toString() {
        return "orders %s, faults %s of %s kinds, violations %s, seed %s"
                .formatted(accepted, faults.size(), kinds(), violations.size(), plan.seed());
    }

    /** A fault as it went. */
    record Done(Schedule.Planned planned, Duration begun, Duration reverted) {

        Duration took() {
            return reverted.minus(begun);
        }

        /** @param recovered from its begin until the throughput was what it had been; empty if that was not seen before the next fault */
        record Recovered(Done fault, Optional<Duration> recovered) {}
    }

    /** How long it takes after a fault until as many orders end as before. Pure. */
    static final class Recovery {
        private static final Duration WINDOW = Duration.ofSeconds(4);
        private static final double ENOUGH = 0.95;

        private Recovery() {}

        /**
         * From the begin of a fault to the end of the last stretch of four seconds in which fewer orders ended than 95 % of the pace; zero
         * if there was none. Empty if it is unknown, because such a stretch lasts until the next fault, or that comes
         * too soon.
         *
         * @param perSecond the pace at which orders are placed
         */
        static Optional<Duration> of(List<Sample> samples, double perSecond, Duration begun, Duration until) {
            Optional<Duration> recovered = Optional.empty();
            for (Sample from : samples) {
                Duration end = from.at().plus(WINDOW);
                if (end.compareTo(begun) <= 0 || end.compareTo(until) > 0) {
                    continue;
                }
                Sample to = at(samples, end);
                double expected = perSecond * to.at().minus(from.at()).toMillis() / 1e3;
                if (to.ended() - from.ended() < Math.floor(expected * ENOUGH)) {
                    recovered = Optional.empty();
                } else if (recovered.isEmpty()) {
                    recovered = Optional.of(from.at().compareTo(begun) <= 0 ? Duration.ZERO : end.minus(begun));
                }
            }
            return recovered;
        }

        private static Sample at(List<Sample> samples, Duration time) {
            return samples.stream()
                    .filter(sample -> sample.at().compareTo(time) >= 0)
                    .findFirst()
                    .orElseGet(samples::getLast);
        }
    }

    /** Counts the customers' orders in the database twice a second. While it does not answer, no order ends. */
    static final class Sampler implements AutoCloseable {
        private static final Logger log = LoggerFactory.getLogger(Sampler.class);
        private static final Duration INTERVAL = Duration.ofMillis(500);

        /** The warehouse's orders have no key. */
        private static final String ENDED =
                "select count(*) from orders where status in ('CONFIRMED', 'CANCELLED') and idempotency_key is not null";

        private final Database database;
        private final IntSupplier accepted;
        private final IntConsumer progress;
        private final long start = System.nanoTime();
        private final List<Sample> samples = new ArrayList<>();
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private @Nullable Connection connection;
        private long ended;

        /** @param progress receives the number of accepted orders at each sample */
        Sampler(Database database, IntSupplier accepted, IntConsumer progress) {
            this.database = database;
            this.accepted = accepted;
            this.progress = progress;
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
            progress.accept(accepted.getAsInt());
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

        /** How far the orders were at one moment. */
        record Sample(Duration at, long accepted, long ended) {}
    }
}
