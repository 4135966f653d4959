package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.internal.journal.JournalScan;
import dev.warren.messaging.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What the readers of past events share. Thread-safe. */
record Journal(ServiceHost host, FeedEvents events, JournalIndex index) {

    /** A position may come from a node of the cluster that is ahead of this one. */
    private static final Duration REPLICA_LAG = Duration.ofSeconds(2);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);
    private static final int CLOSE_MILLIS = 2_000;

    interface Read<T> {
        T from(Connection broker) throws IOException, InterruptedException;
    }

    /** @throws UnavailableException if the journal cannot be read */
    <T> T read(Read<T> read) throws InterruptedException {
        try {
            // A stream whose entries find no room in memory blocks its whole connection, so each read has its own.
            Connection broker = host.connect("scans the journal");
            try {
                return read.from(broker);
            } finally {
                broker.abort(CLOSE_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new UnavailableException("the journal cannot be read at the moment", RETRY_AFTER, e);
        }
    }

    /** Returns the last offset, or -1 if the journal is empty. Waits briefly for it to reach the expected offset. */
    static long end(Connection broker, long expected) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + REPLICA_LAG.toNanos();
        long end = JournalScan.end(broker);
        while (end < expected && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(100);
            end = JournalScan.end(broker);
        }
        return end;
    }
}
