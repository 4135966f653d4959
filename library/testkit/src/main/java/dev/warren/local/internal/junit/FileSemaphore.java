package dev.warren.local.internal.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A semaphore that several processes share. Each byte of its file is a permit, and is taken by locking it, so a process
 * that dies returns its permits. Thread-safe, but a JVM must have only one instance for each file.
 */
final class FileSemaphore {
    /** Only the holder of this position looks for a permit, so a process cannot retake one ahead of a waiting one. */
    private static final long TURNSTILE = Integer.MAX_VALUE;

    /** No system call waits for any one of several locks. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final FileChannel file;
    private final ReentrantLock waiting = new ReentrantLock(true);
    private final Queue<FileLock> permits = new ArrayDeque<>();

    FileSemaphore(Path path) {
        try {
            file = FileChannel.open(path, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not open the semaphore " + path, e);
        }
    }

    /** Blocks until a permit is free. */
    void acquire() {
        waiting.lock();
        try {
            FileLock turn = file.lock(TURNSTILE, 1, false);
            while (!tryAcquire()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
            turn.release();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not acquire a permit", e);
        } finally {
            waiting.unlock();
        }
    }

    synchronized boolean tryAcquire() throws IOException {
        for (long position = file.size() - 1; position >= 0; position--) {
            FileLock permit = holds(position) ? null : file.tryLock(position, 1, false);
            if (permit != null) {
                return permits.add(permit);
            }
        }
        return false;
    }

    synchronized void release() {
        try {
            permits.remove().release();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not release a permit", e);
        }
    }

    private boolean holds(long position) {
        return permits.stream().anyMatch(permit -> permit.position() == position);
    }
}
