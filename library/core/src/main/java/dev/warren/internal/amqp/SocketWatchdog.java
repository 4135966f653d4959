package dev.warren.internal.amqp;

import com.rabbitmq.client.Connection;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the socket of a connection that cannot write or cannot finish closing, which releases every thread that waits
 * on it. The client notices missed heartbeats, but its shutdown then waits for the locks that a blocked writer holds.
 *
 * <p>It counts its own ticks instead of reading a clock, so a pause of the process is not taken for a stall.
 */
final class SocketWatchdog {
    private static final Logger log = LoggerFactory.getLogger(SocketWatchdog.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int CLOSE_SECONDS = 3;

    /** The broker's flow control pauses writes for short periods. */
    private static final int SHORTEST_WRITE_SECONDS = 10;

    private final Socket socket;
    private final AtomicLong writesStarted = new AtomicLong();
    private final AtomicLong writesEnded = new AtomicLong();
    private volatile boolean isBlocked;
    private volatile boolean hasRead;

    SocketWatchdog(Socket socket) {
        this.socket = socket;
    }

    void writeStarted() {
        writesStarted.incrementAndGet();
    }

    void writeEnded() {
        writesEnded.incrementAndGet();
    }

    void frameRead() {
        hasRead = true;
    }

    /** Starts a thread that ends with the connection. */
    void watch(Connection connection) {
        var ended = new CompletableFuture<Object>();
        connection.addShutdownListener(ended::complete);
        connection.addBlockedListener(reason -> isBlocked = true, () -> isBlocked = false);
        Waits.thread("socket-watchdog", () -> run(connection, ended)).start();
    }

    private void run(Connection connection, CompletableFuture<?> ended) throws InterruptedException {
        int writeLimit = Math.max(SHORTEST_WRITE_SECONDS, 2 * connection.getHeartbeat());
        int closing = 0;
        int stalled = 0;
        long writes = 0;
        while (!Waits.happens(ended, TICK) && !socket.isClosed()) {
            long before = writes;
            writes = writesEnded.get();
            // During an alarm the broker reads nothing, but it still sends heartbeats.
            boolean isAlarm = isBlocked && hasRead;
            hasRead = false;
            stalled = writes == before && writesStarted.get() > writes && !isAlarm ? stalled + 1 : 0;
            closing = connection.isOpen() ? 0 : closing + 1;
            if (stalled == writeLimit) {
                log.warn(
                        "The broker has accepted no data on connection {} for {} s, so the connection is closed. It is"
                                + " reopened automatically. If this repeats, check the network and any proxy",
                        connection.getClientProvidedName(),
                        writeLimit);
            }
            if (stalled >= writeLimit || closing >= CLOSE_SECONDS) {
                // Closing a TLS socket writes an alert and can block as well. The next attempt then releases it.
                Waits.thread("socket-close", this::closeSocket).start();
            }
        }
    }

    private void closeSocket() {
        try (socket) {
            // Otherwise a TLS socket waits for the blocked writer.
            socket.setSoLinger(true, 0);
        } catch (IOException e) {
            log.debug("The socket was already closed: {}", e.getMessage());
        }
    }
}
