package dev.warren.internal.consume;

import dev.warren.internal.support.Supervisor;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the jobs of {@link Deliveries}, so that no route and no connection waits for them. The simulation has no threads. */
public interface Background {

    /** Runs jobs that may wait for the database, one after the other. */
    void execute(Runnable job);

    /** Runs a job that does not use the database, and again if it throws. */
    void schedule(Runnable job, Duration delay);

    /** Gives the waiting jobs a moment to finish, and then runs a last one that does not use the database. */
    void close(Runnable last) throws InterruptedException;

    /** Two threads, which start when they are first needed. */
    final class Threads implements Background {
        private static final Logger log = LoggerFactory.getLogger(Deliveries.class);

        private final ThreadPoolExecutor jobs = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("settlement").daemon().factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1,
                Thread.ofPlatform().name("acknowledgements").daemon().factory(),
                new ThreadPoolExecutor.DiscardPolicy());

        @Override
        public void execute(Runnable job) {
            jobs.execute(Supervisor.PROCESS.once("settlement", job));
        }

        @Override
        public void schedule(Runnable job, Duration delay) {
            var unused = timer.schedule(
                    Supervisor.PROCESS.restarting("acknowledgements", timer::isShutdown, job::run),
                    delay.toMillis(),
                    TimeUnit.MILLISECONDS);
        }

        @Override
        public void close(Runnable last) throws InterruptedException {
            jobs.shutdown();
            try {
                if (!jobs.awaitTermination(2, TimeUnit.SECONDS)) {
                    log.warn("Some failed messages could not be stored before the shutdown; they will be redelivered");
                }
            } finally {
                jobs.getQueue().clear();
                // On the timer, because a socket that accepts nothing must not hold up the shutdown.
                timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
                timer.execute(last);
                timer.shutdown();
            }
            if (!timer.awaitTermination(1, TimeUnit.SECONDS)) {
                log.warn("The last acknowledgements could not be sent; the inbox will skip the redeliveries");
            }
        }
    }
}
