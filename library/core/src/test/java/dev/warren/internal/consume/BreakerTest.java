package dev.warren.internal.consume;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.tally.ShiftedClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BreakerTest {

    private final ShiftedClock clock = new ShiftedClock();
    private final Breaker breaker = new Breaker("handler mail", clock);

    @Test
    void the_failures_that_open_it_are_no_attempts() {
        var failures = fail(0, Breaker.FAILURES - 1);
        assertThat(breaker.outage()).isNull();
        assertThat(failures).noneMatch(CompletableFuture::isDone);

        fail(100, 1);

        assertThat(breaker.outage()).contains("IOException").doesNotContain("secret");
        assertThat(breaker.begin()).isNull();
        assertThat(failures).allMatch(it -> !it.getNow(true));
    }

    @Test
    void a_failure_counts_once_a_later_call_has_succeeded() {
        Breaker.Call earlier = begin();
        var failure = fail(0, 1).getFirst();

        earlier.succeeded("earlier");
        assertThat(failure).isNotDone();
        begin().succeeded("later");
        assertThat(failure).isCompletedWithValue(true);
    }

    @Test
    void a_failure_counts_when_no_call_follows_or_the_next_one_hangs() {
        var alone = fail(0, 1).getFirst();
        pass(Breaker.QUIET);
        assertThat(alone).isCompletedWithValue(true);

        var beforeHang = fail(1, 1).getFirst();
        begin();
        pass(Breaker.QUIET);
        assertThat(beforeHang).isNotDone();
        pass(ofMinutes(1));
        assertThat(beforeHang).isCompletedWithValue(true);
    }

    @Test
    void the_same_messages_cannot_open_it_by_failing_again() {
        for (int round = 0; round < 5; round++) {
            fail(0, Breaker.FAILURES - 1);
        }

        assertThat(breaker.outage()).isNull();
    }

    @Test
    void only_a_probe_closes_it_and_the_messages_that_opened_it_then_use_their_attempts() {
        Breaker.Call slow = begin();
        fail(0, Breaker.FAILURES);
        pass(Breaker.PROBE_INTERVAL);
        slow.succeeded("slow");
        assertThat(breaker.outage()).isNotNull();

        assertThat(fail(0, 1).getFirst()).as("a failed probe").isCompletedWithValue(false);
        assertThat(breaker.permitsCall()).isFalse();
        pass(Breaker.PROBE_INTERVAL);
        begin().isInconclusive();
        Breaker.Call probe = begin();
        assertThat(breaker.begin()).as("a second probe").isNull();
        probe.succeeded("good");

        var again = fail(0, Breaker.FAILURES);
        begin().succeeded("next");
        assertThat(breaker.outage()).isNull();
        assertThat(again).allMatch(it -> it.getNow(false));
    }

    @Test
    void if_it_opens_again_soon_after_a_success_only_the_first_probe_is_due_at_once() {
        fail(0, Breaker.FAILURES);
        pass(Breaker.PROBE_INTERVAL);
        begin().succeeded("good");

        fail(100, Breaker.FAILURES);

        assertThat(breaker.outage()).isNotNull();
        assertThat(fail(200, 1).getFirst()).isCompletedWithValue(false);
        assertThat(breaker.begin()).isNull();
    }

    private Breaker.Call begin() {
        return Objects.requireNonNull(breaker.begin());
    }

    private List<CompletableFuture<Boolean>> fail(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(message -> begin().failed(message, new IOException("secret"), ofMinutes(1)))
                .toList();
    }

    private void pass(Duration time) {
        clock.advance(time.plusMillis(1));
        breaker.check();
    }
}
