package dev.warren.edge.beans;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class DatabaseJobsTest {

    @Test
    void the_jobs_end_before_the_beans_are_destroyed() {
        try (var executor = Executors.newScheduledThreadPool(1)) {
            var jobs = new DatabaseJobs(executor);
            Future<?> job = jobs.scheduleWithFixedDelay(Duration.ofDays(1), Duration.ofDays(1), () -> {});

            jobs.shutdownGracefully();

            assertThat(job).isCancelled();
        }
    }
}
