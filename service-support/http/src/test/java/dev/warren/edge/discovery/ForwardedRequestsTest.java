package dev.warren.edge.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ForwardedRequestsTest {

    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration BRIEF = Duration.ofMillis(10);

    private final ForwardedRequests forwarded = new ForwardedRequests();

    @Test
    void an_instance_without_forwarded_requests_does_not_wait() {
        var drain = draining(NEVER, NEVER, false);
        Thread.ofPlatform().daemon().start(drain);

        assertThat(drain).succeedsWithin(Await.LIMIT);
    }

    @Test
    void an_instance_with_a_recent_request_waits_for_further_ones() {
        var drain = draining(NEVER, NEVER, true);
        Thread thread = Thread.ofPlatform().daemon().start(drain);

        await().until(() -> drain.isDone() || thread.getState() == Thread.State.TIMED_WAITING);

        assertThat(drain).isNotDone();
        drain.cancel(true);
    }

    @Test
    void the_wait_ends_after_the_quiet_period_or_at_the_limit() {
        var quiet = draining(BRIEF, NEVER, true);
        var limited = draining(NEVER, BRIEF, true);
        Thread.ofPlatform().daemon().start(quiet);
        Thread.ofPlatform().daemon().start(limited);

        assertThat(quiet).succeedsWithin(Await.LIMIT);
        assertThat(limited).succeedsWithin(Await.LIMIT);
    }

    private FutureTask<Boolean> draining(Duration quietPeriod, Duration limit, boolean afterRequest) {
        return new FutureTask<>(() -> {
            if (afterRequest) {
                forwarded.arrived();
            }
            forwarded.drain(quietPeriod, limit);
            return true;
        });
    }
}
