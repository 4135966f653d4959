package dev.warren.internal.connections;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;

/**
 * Borrows from a DBCP pool on a virtual thread. Without a {@code maxWait}, which is its default, a full pool busy-waits
 * while another thread connects. Such threads can occupy every carrier, so that no virtual thread ever runs again.
 */
final class Dbcp {

    static final String CLASS = "org.apache.commons.dbcp2.BasicDataSource";

    private static final Map<DataSource, Lock> LOCKS = Collections.synchronizedMap(new WeakHashMap<>());

    private Dbcp() {}

    static Connection borrow(DataSource pool) throws SQLException, InterruptedException, ReflectiveOperationException {
        // A pool with a limit does not busy-wait, and waiting for the lock would exceed that limit.
        if ((long) pool.getClass().getMethod("getMaxWaitMillis").invoke(pool) > 0) {
            return pool.getConnection();
        }
        Lock lock = LOCKS.computeIfAbsent(pool, any -> new ReentrantLock(true));
        lock.lockInterruptibly();
        try {
            return pool.getConnection();
        } finally {
            lock.unlock();
        }
    }
}
