package dev.warren.edge.feed;

import dev.warren.messaging.UnavailableException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the concurrent reads of the journal, because each needs a connection to the broker. Customers get only some of
 * the permits, and wait in a queue of their own, so they cannot lock staff out. Thread-safe.
 */
final class ExcerptPermits {

    static final int READS = 4;
    static final int CUSTOMER_READS = 2;

    /** The reads of customers, and those of staff, that may run or wait. */
    static final int ADMITTED = 32;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    interface Read<T> {
        T run() throws InterruptedException;
    }

    private final Semaphore reads = new Semaphore(READS, true);
    private final Semaphore customerReads = new Semaphore(CUSTOMER_READS, true);
    private final Semaphore admittedCustomers = new Semaphore(ADMITTED);
    private final Semaphore admittedStaff = new Semaphore(ADMITTED);
    private final Duration longestWait;

    ExcerptPermits(Duration longestWait) {
        this.longestWait = longestWait;
    }

    /** @throws UnavailableException if the queue is full, or no permit becomes free in time */
    <T> T run(boolean isCustomer, Read<T> read) throws InterruptedException {
        long now = System.nanoTime();
        long deadline = now + longestWait.toNanos();
        Read<T> limited = () -> holding(reads, deadline, read);
        return isCustomer
                ? holding(admittedCustomers, now, () -> holding(customerReads, deadline, limited))
                : holding(admittedStaff, now, limited);
    }

    private static <T> T holding(Semaphore permits, long deadline, Read<T> read) throws InterruptedException {
        if (!permits.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw new UnavailableException("the journal has too many readers", RETRY_AFTER, null);
        }
        try {
            return read.run();
        } finally {
            permits.release();
        }
    }
}
