package dev.warren.internal.jdbc;

import static org.awaitility.Awaitility.await;

import dev.warren.local.TestDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** The release before: adds a parcel and changes an older one, again and again, each in a transaction of its own. */
final class Writer implements AutoCloseable {

    private final TestDatabase database;
    private final CompletableFuture<Void> work;
    private volatile boolean stopping;
    private volatile long longestNanos;
    private volatile int written;

    Writer(TestDatabase database) {
        this.database = database;
        this.work = CompletableFuture.runAsync(this::write, Thread::startVirtualThread);
    }

    private void write() {
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
                var add = connection.prepareStatement("insert into parcels (weight) values (1)");
                var change = connection.prepareStatement("update parcels set weight = weight + 1 where id = ?")) {
            while (!stopping) {
                long began = System.nanoTime();
                add.executeUpdate();
                change.setLong(1, ++written);
                change.executeUpdate();
                longestNanos = Math.max(longestNanos, System.nanoTime() - began);
                // Only limits the load, which would otherwise take a whole core.
                LockSupport.parkNanos(2_000_000);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    int written() {
        return written;
    }

    /** Blocks until a round that began after this call has ended. */
    void awaitProgress() {
        int before = written;
        await().until(() -> written > before + 2);
    }

    /** Ends the work. */
    Duration longestWait() {
        close();
        return Duration.ofNanos(longestNanos);
    }

    /** Blocks until the last transaction has ended; throws what it did. */
    @Override
    public void close() {
        stopping = true;
        work.join();
    }
}
