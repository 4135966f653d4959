package dev.warren.internal.journal;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.journal.StartPosition.After;
import dev.warren.internal.journal.StartPosition.First;
import dev.warren.internal.journal.StartPosition.Since;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the journal from a position until it is closed, on its own thread and connection. After a lost connection it
 * continues behind the last entry that it has passed on, so the receiver gets each entry once and in order.
 *
 * <p>A message that a relay has published twice is passed on once, if at most {@value #REMEMBERED} other messages are
 * between the two. That also holds across readers: one that begins within the journal first reads the ids of that many
 * earlier entries. One that begins at a time does not.
 */
public final class JournalReader implements AutoCloseable {

    /** Some 5 MB; read in a second or two. */
    public static final int REMEMBERED = 50_000;

    private static final Logger log = LoggerFactory.getLogger(JournalReader.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TICK = Duration.ofMillis(200);

    /** Applies only to a position behind the reported end, which may have moved on since. */
    private static final Duration AWAITED = Duration.ofSeconds(2);

    private final ProblemLog problems = new ProblemLog(log);
    private final ReconnectingConnection link;
    private final int prefetch;
    private final JournalListener receiver;
    private final Thread thread;
    private final Set<String> ids = Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
            return size() > REMEMBERED;
        }
    });
    private final CompletableFuture<String> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable String problem = "not reading yet";
    private StartPosition start;
    private long passed = -1;
    private boolean knowsIds;
    private boolean caughtUp;

    /**
     * @param link started and closed by this reader
     * @param prefetch entries that are read ahead, 2 or more; some 3 kB each
     */
    public JournalReader(ReconnectingConnection link, StartPosition start, int prefetch, JournalListener receiver) {
        this.link = link;
        this.start = start;
        this.prefetch = prefetch;
        this.receiver = receiver;
        this.thread = Supervisor.PROCESS.thread("journal", stopped::isDone, this::run);
    }

    /** Begins to read, as soon as there is a connection, and returns at once. */
    public JournalReader start() {
        link.start();
        thread.start();
        return this;
    }

    /** Why nothing is read now, or null if the journal is. */
    public @Nullable String problem() {
        String connecting = link.problem();
        return connecting == null ? problem : connecting;
    }

    /** Completes when the receiver is called no more; exceptionally with what it threw. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    private void run() {
        Throwable thrown = null;
        try {
            while (!stopped.isDone()) {
                Connection connection = link.await();
                if (connection == null) {
                    return;
                }
                try {
                    readOn(connection);
                } catch (IOException | ShutdownSignalException e) {
                    String reason = BrokerFailures.describe(e);
                    problems.occurred("read", "Cannot read the journal stream and will retry: " + reason);
                    problem = reason;
                    Waits.happens(stopped, PAUSE);
                }
            }
        } catch (InterruptedException e) {
            // By close(), which is the only one to know this thread.
            stopped.complete("interrupted");
        } catch (RuntimeException | Error e) {
            thrown = e;
        } finally {
            link.close();
            if (thrown == null) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(thrown);
            }
        }
    }

    private void readOn(Connection connection) throws IOException, InterruptedException {
        long end = JournalScan.end(connection);
        StartPosition.Request request = start.request(end, knowsIds ? 0 : REMEMBERED);
        try (var journal = new Cursor(connection, request.argument(), prefetch)) {
            problem = null;
            problems.ended("read", "The journal stream is read again");
            if (request.awaited() != null && !isFound(request.awaited(), end, journal)) {
                receiver.gap();
                ids.clear();
                passed = -1;
                knowsIds = false;
                start = new First();
                return;
            }
            boolean isBehindEnd = request.from() > end || start instanceof Since && end >= 0 && journal.isBehindEnd();
            while (!stopped.isDone()) {
                if (!caughtUp && (passed >= end || isBehindEnd)) {
                    caughtUp = true;
                    receiver.caughtUp();
                }
                JournalEntry entry = journal.next(TICK);
                if (entry != null) {
                    read(entry, request.from());
                }
            }
        }
    }

    /** Reads up to the entry that is awaited; false if it is not where it was. What there is comes, however long that takes. */
    private boolean isFound(JournalPosition awaited, long end, Cursor journal)
            throws IOException, InterruptedException {
        long until = System.nanoTime() + AWAITED.toNanos();
        while (awaited.offset() <= end || System.nanoTime() < until) {
            JournalEntry entry = journal.next(TICK);
            if (entry == null) {
                continue;
            }
            if (entry.offset() > awaited.offset()) {
                return false;
            }
            ids.add(entry.properties().getMessageId());
            if (entry.offset() == awaited.offset()) {
                reached(entry);
                return entry.mark().equals(awaited);
            }
            if (entry.offset() <= end) {
                until = System.nanoTime() + AWAITED.toNanos();
            }
        }
        return false;
    }

    private void read(JournalEntry entry, long from) throws InterruptedException {
        String id = entry.properties().getMessageId();
        boolean isNew = ids.add(id) || id == null;
        passed = entry.offset();
        if (entry.offset() < from) {
            return;
        }
        if (isNew) {
            receiver.accept(entry);
        }
        reached(entry);
    }

    private void reached(JournalEntry entry) {
        start = new After(entry.mark());
        passed = entry.offset();
        knowsIds = true;
    }

    /** Ends the reading and returns at once; the receiver may be within a last call, which is interrupted. */
    @Override
    public void close() {
        stopped.complete("closed");
        thread.interrupt();
        if (!thread.isAlive()) {
            link.close();
        }
    }
}
