package dev.warren.internal.support;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a background job that ends with any {@link Throwable}, and starts it again on the same thread. Apart from the
 * logging, that allocates nothing, so it also works while the heap is full. Thread-safe.
 */
public final class Supervisor {

    /** All services share one, because they share the heap, and a failed liveness probe restarts them all. */
    public static final Supervisor PROCESS =
            new Supervisor(LoggerFactory.getLogger(Supervisor.class), Duration.ofSeconds(1));

    /** The other times are multiples of the pause before a restart. */
    private static final int PAUSES_UNTIL_MEMORY_IS_FREE = 3;

    private static final int PAUSES_UNTIL_RECOVERED = 10;
    private static final int PAUSES_UNTIL_DEAD = 30;
    private static final int FAILURES_PER_LOG = 60;

    /** Fields, because a literal is allocated when it is first used. */
    private static final String RESTARTED =
            "The background job {} failed and is started again. If it keeps failing for 30 seconds,"
                    + " the liveness check fails";

    private static final String NOT_RESTARTED = "The background job {} failed while its service was stopping";
    private static final String NOT_REPEATED = "A task on thread {} failed and is not repeated";

    /** It may be run again after it has thrown, so it must release or keep the work that it holds. */
    public interface Job {
        void run() throws InterruptedException;
    }

    private final Logger log;
    private final long pause;
    private final Set<Run> runs = ConcurrentHashMap.newKeySet();
    private final AtomicLong outOfMemoryErrors = new AtomicLong();
    private volatile long outOfMemoryAt;

    Supervisor(Logger log, Duration pause) {
        this.log = log;
        this.pause = pause.toNanos();
        // Linking a class allocates, so the code that handles a failure runs once while there is memory.
        count(new IllegalStateException());
        LockSupport.parkNanos(0);
    }

    /** Returns an unstarted daemon thread that runs the job until it returns, or throws while it is stopped. */
    public Thread thread(String name, BooleanSupplier isStopped, Job job) {
        return Thread.ofPlatform().name(name).daemon().unstarted(restarting(name, isStopped, job));
    }

    /** Like {@link #thread}, for a task of an executor. */
    public Runnable restarting(String name, BooleanSupplier isStopped, Job job) {
        return new Run(name, isStopped, job);
    }

    /** Returns a task that logs its failure instead of ending its executor's thread, for work that must not be repeated. */
    public Runnable once(String name, Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (Throwable e) {
                count(e);
                log(NOT_REPEATED, name, e);
            }
        };
    }

    /** Returns false while a job has failed after every restart for 30 seconds. */
    public boolean isAlive() {
        return runs.stream().noneMatch(Run::keepsFailing);
    }

    /** Returns how often a job has run out of memory. Any thread's cleanup may have failed at those times. */
    public long outOfMemoryErrors() {
        return outOfMemoryErrors.get();
    }

    /** Returns whether there have been more {@link #outOfMemoryErrors} than given, and none in the last three seconds. */
    public boolean hasRegainedMemorySince(long errors) {
        return outOfMemoryErrors.get() != errors
                && System.nanoTime() - outOfMemoryAt > PAUSES_UNTIL_MEMORY_IS_FREE * pause;
    }

    private void count(Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            outOfMemoryAt = System.nanoTime();
            outOfMemoryErrors.incrementAndGet();
        }
    }

    /** Returns false if there is no memory to log with. */
    private boolean log(String message, String name, Throwable failure) {
        try {
            log.error(message, name, failure);
            return true;
        } catch (Throwable e) {
            // The log is the only place to report this, and a broken one must not end the job.
            count(e);
            return !(e instanceof OutOfMemoryError);
        }
    }

    private final class Run implements Runnable {
        private final String name;
        private final BooleanSupplier isStopped;
        private final Job job;
        private volatile long failures;
        private volatile long firstFailureAt;
        private volatile long lastFailureAt;
        private Class<?> lastType = Void.class;

        Run(String name, BooleanSupplier isStopped, Job job) {
            this.name = name;
            this.isStopped = isStopped;
            this.job = job;
        }

        @Override
        @SuppressWarnings("InterruptedExceptionSwallowed") // an interrupt ends only a job that is stopped
        public void run() {
            Throwable failure = null;
            while (true) {
                try {
                    if (failure == null || awaitRestart(failure)) {
                        failure = null;
                        runs.add(this);
                        job.run();
                    }
                    break;
                } catch (Throwable e) {
                    // If the wait has failed as well, the job's failure is still the one to report.
                    failure = failure == null ? e : failure;
                }
            }
            runs.remove(this);
        }

        /** Returns false if the job is stopped. Waits for as long as there is no memory to log the failure. */
        private boolean awaitRestart(Throwable failure) {
            count(failure);
            if (hasRecovered()) {
                failures = 0;
                firstFailureAt = System.nanoTime();
            }
            boolean isLogged = failures++ % FAILURES_PER_LOG != 0 && failure.getClass() == lastType;
            lastType = failure.getClass();
            do {
                lastFailureAt = System.nanoTime();
                if (isStopped.getAsBoolean()) {
                    if (!(failure instanceof InterruptedException)) {
                        log(NOT_RESTARTED, name, failure);
                    }
                    return false;
                }
                pause();
                isLogged = isLogged || log(RESTARTED, name, failure);
            } while (!isLogged);
            return true;
        }

        /** An interrupt is meant for the job, and would end the pause at once. */
        private void pause() {
            boolean wasInterrupted = Thread.interrupted();
            LockSupport.parkNanos(pause);
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean hasRecovered() {
            return failures == 0 || System.nanoTime() - lastFailureAt > PAUSES_UNTIL_RECOVERED * pause;
        }

        boolean keepsFailing() {
            return !hasRecovered() && lastFailureAt - firstFailureAt >= PAUSES_UNTIL_DEAD * pause;
        }
    }
}
