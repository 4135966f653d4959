package dev.warren.edge.security;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.warren.edge.problem.ProblemException;
import dev.warren.messaging.UnavailableException;
import io.micronaut.http.HttpStatus;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the expensive reads of each customer one after the other. The rate limit counts only requests, so one customer's
 * burst could otherwise take every database connection from the checkouts. Staff and backends never wait. Thread-safe.
 */
@Singleton
public final class CustomerTurns {

    /** A read that blocks on the database. */
    public interface Read<T> {
        T get() throws SQLException;
    }

    private final LoadingCache<UUID, Lock> turns =
            Caffeine.newBuilder().weakValues().build(customer -> new ReentrantLock(true));

    private final Duration longestWait;

    @Inject
    CustomerTurns() {
        this(Duration.ofSeconds(5));
    }

    CustomerTurns(Duration longestWait) {
        this.longestWait = longestWait;
    }

    /** @throws ProblemException 429 if the customer's earlier reads take more than five seconds */
    public <T> T run(Caller caller, Read<T> read) throws SQLException {
        if (caller.only().isEmpty()) {
            return read.get();
        }
        Lock turn = turns.get(caller.only().get());
        await(turn);
        try {
            return read.get();
        } finally {
            turn.unlock();
        }
    }

    private void await(Lock turn) {
        try {
            if (!turn.tryLock(longestWait.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ProblemException(
                        HttpStatus.TOO_MANY_REQUESTS,
                        "TOO_MANY_REQUESTS",
                        "Your earlier requests for lists are still running. Wait for each response before you send the"
                                + " next request");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the service is stopping", Duration.ofSeconds(2), e);
        }
    }
}
