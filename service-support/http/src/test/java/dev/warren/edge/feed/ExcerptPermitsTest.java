package dev.warren.edge.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.messaging.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExcerptPermitsTest {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch finish = new CountDownLatch(1);
    private final AtomicInteger begun = new AtomicInteger();

    @AfterEach
    void finishReads() {
        finish.countDown();
        threads.close();
    }

    @Test
    void staff_read_while_customers_fill_their_queue_and_the_queued_reads_follow() throws Exception {
        var permits = new ExcerptPermits(Await.LIMIT.multipliedBy(2));
        List<Future<Integer>> reads = begin(permits, true, ExcerptPermits.ADMITTED + 1);
        await().until(() ->
                begun.get() == ExcerptPermits.CUSTOMER_READS && reads.stream().anyMatch(Future::isDone));

        assertThat(permits.run(false, begun::get)).isEqualTo(ExcerptPermits.CUSTOMER_READS);

        finishReads();
        assertThat(begun).hasValue(ExcerptPermits.ADMITTED);
        assertThat(reads)
                .filteredOn(it -> it.state() == Future.State.FAILED)
                .singleElement()
                .satisfies(it -> assertThat(it.exceptionNow()).isInstanceOf(UnavailableException.class));
    }

    @Test
    void a_read_that_gets_no_turn_is_refused_and_keeps_no_permit() throws Exception {
        var permits = new ExcerptPermits(Duration.ofMillis(1));
        begin(permits, false, ExcerptPermits.READS);
        await().until(() -> begun.get() == ExcerptPermits.READS);

        for (int i = 0; i < ExcerptPermits.ADMITTED; i++) {
            assertThatThrownBy(() -> permits.run(true, begun::get)).isInstanceOf(UnavailableException.class);
        }

        finishReads();
        assertThat(permits.run(true, () -> "read")).isEqualTo("read");
    }

    private List<Future<Integer>> begin(ExcerptPermits permits, boolean isCustomer, int count) {
        return Stream.generate(() -> threads.submit(() -> permits.run(isCustomer, () -> {
                    int number = begun.incrementAndGet();
                    finish.await();
                    return number;
                })))
                .limit(count)
                .toList();
    }
}
