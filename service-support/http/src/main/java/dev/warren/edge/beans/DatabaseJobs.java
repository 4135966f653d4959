package dev.warren.edge.beans;

import io.micronaut.context.annotation.Requires;
import io.micronaut.runtime.graceful.GracefulShutdownCapable;
import io.micronaut.scheduling.ScheduledExecutorTaskScheduler;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The scheduler for jobs that query the service's tables: {@code @Scheduled(scheduler = DatabaseJobs.SCHEDULER)}. The
 * migrations run in the background, so its threads wait for them before they take their first job. Thread-safe.
 */
@Singleton
@Named(DatabaseJobs.SCHEDULER)
@Requires(beans = ServiceHost.class)
public final class DatabaseJobs extends ScheduledExecutorTaskScheduler implements GracefulShutdownCapable {

    public static final String SCHEDULER = "database-jobs";

    private static final int THREADS = 3;

    private final ExecutorService executor;

    @Inject
    DatabaseJobs(ServiceHost host) {
        this(Executors.newScheduledThreadPool(
                THREADS, worker -> Thread.ofVirtual().name(SCHEDULER).unstarted(() -> work(host, worker))));
    }

    DatabaseJobs(ExecutorService executor) {
        super(executor);
        this.executor = executor;
    }

    private static void work(ServiceHost host, Runnable worker) {
        try {
            host.awaitTables();
        } catch (InterruptedException shutdown) {
            Thread.currentThread().interrupt();
        }
        // After a shutdown, the worker only deregisters from its pool.
        worker.run();
    }

    /** A job that began while the beans are destroyed would create its bean again, and with it start the service. */
    @Override
    public CompletionStage<?> shutdownGracefully() {
        executor.shutdown();
        return CompletableFuture.completedFuture(null);
    }

    @PreDestroy
    void stop() {
        executor.shutdownNow();
    }
}
