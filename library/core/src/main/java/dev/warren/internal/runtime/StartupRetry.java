package dev.warren.internal.runtime;

import dev.warren.internal.jdbc.FailurePolicy;
import dev.warren.internal.support.Backoff;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Repeats a step of the start that got no working connection. */
record StartupRetry(Duration timeout, CountDownLatch stopping) {

    interface Step {
        void run() throws SQLException, InterruptedException;
    }

    /**
     * The consumers are starting by now, and may briefly hold every connection that the database allows. A pool may also
     * hand out one that the server has closed for being idle.
     */
    void run(Step step) throws SQLException, InterruptedException {
        long began = System.nanoTime();
        var backoff = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1));
        while (true) {
            try {
                step.run();
                return;
            } catch (SQLException e) {
                if (!FailurePolicy.isTransientAtStartup(e)
                        || System.nanoTime() - began > timeout.toNanos()
                        || stopping.await(backoff.next().toMillis(), TimeUnit.MILLISECONDS)) {
                    throw e;
                }
            }
        }
    }
}
