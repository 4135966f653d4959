package dev.warren.internal.handlers;

import dev.warren.internal.consume.Outages;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.jdbc.PoolSize;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.database.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;

/**
 * Limits the database connections that handlers hold together, so that the application and the engine's own threads
 * still get one. Each group of threads is guaranteed one connection, and the groups share the rest. Thread-safe.
 */
final class ConnectionBudget {

    private final int size;
    private final List<Share> shares = new ArrayList<>();
    /** Fair, so that a busy group cannot take its connection again ahead of one that waits. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Condition released = lock.newCondition();

    ConnectionBudget(int size) {
        this.size = size;
    }

    /** @param configured 0 to derive the size from the pool */
    static ConnectionBudget of(DataSource database, int configured) {
        return new ConnectionBudget(PoolSize.of(Schema.unwrap(database)).forHandlers(configured));
    }

    /** Adds a group of threads; only before any of them starts. */
    Share newShare() {
        var share = new Share();
        shares.add(share);
        return share;
    }

    /** The most that one group can hold; 0 if there is not even one connection for each group. */
    int mostForOneGroup() {
        return Math.max(0, size - shares.size() + 1);
    }

    final class Share {

        private int held;

        /** Blocks until the calling thread may take a connection. */
        void acquire() {
            lock.lock();
            try {
                while (!isAvailable()) {
                    released.awaitUninterruptibly();
                }
                held++;
            } finally {
                lock.unlock();
            }
        }

        private boolean isAvailable() {
            int taken = 0;
            for (Share share : shares) {
                taken += held == 0 ? share.held : Math.max(1, share.held);
            }
            return taken < size;
        }

        /** Commits work of the engine for a task while it holds a connection, however many tries that takes. */
        <T> T transact(Outages outages, Task task, Sql.Work<T> work) throws AbandonedException {
            acquire();
            try {
                return outages.transact(task.delivery(), work);
            } finally {
                release();
            }
        }

        void release() {
            lock.lock();
            try {
                held--;
                released.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }
}
