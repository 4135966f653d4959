package dev.warren.internal.amqp;

import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.AMQConnection;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.Backoff;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that is reopened for as long as the service runs: after a broker that was down at the start, a name that
 * did not resolve, a refused login or a restart. It logs the reason whenever that changes. Thread-safe.
 *
 * <p>The client library's own recovery is off: it forgets unconfirmed messages and never retries the first connect.
 */
public final class ReconnectingConnection implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ReconnectingConnection.class);

    /** An attempt costs almost nothing, and a longer pause would delay all work once the broker is back. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** A connection that lived for less counts as a failed attempt. */
    private static final Duration STEADY = Duration.ofSeconds(1);

    private static final String NOT_YET = "not connected yet";
    private static final int CLOSE_MILLIS = 2000;
    private static final Duration MEMORY_CHECK_INTERVAL = Duration.ofSeconds(5);

    /** Opens connections; a {@code ConnectionFactory} with its addresses and a name. */
    public interface Opener {
        Connection open(String name) throws IOException, TimeoutException;

        /** Opens a connection that declares nothing, and whose deliveries are not the service's work. */
        default Connection openTemporary(String name) throws IOException, TimeoutException {
            return open(name);
        }

        /** Called when the link is closed. Its last connection may still be closing. */
        default void release() {}
    }

    private final ProblemLog problems = new ProblemLog(log);
    private final String name;
    private final Opener opener;
    private final Thread supervisor;
    private final AtomicReference<CompletableFuture<String>> nextChange =
            new AtomicReference<>(new CompletableFuture<>());
    private @Nullable Connection connection;

    /** The last connection until it is closed for certain. Only on the link's thread. */
    private @Nullable Connection unclosed;

    private String problem = NOT_YET;
    private volatile boolean blocked;
    private volatile @Nullable Long unblockedAt;
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final CompletableFuture<String> firstAttempt = new CompletableFuture<>();

    public ReconnectingConnection(String name, Opener opener) {
        this.name = name;
        this.opener = opener;
        this.supervisor = Waits.thread("link-" + name, this::supervise);
    }

    public void start() {
        supervisor.start();
    }

    /** Waits until a connection is open; null once the link is closed. */
    public synchronized @Nullable Connection await() throws InterruptedException {
        while (!closed.isDone() && !isOpen()) {
            wait();
        }
        return closed.isDone() ? null : connection;
    }

    /** Blocks until the first attempt has succeeded or failed, the link is closed, or the timeout expires. */
    public void awaitFirstAttempt(Duration timeout) throws InterruptedException {
        Waits.happens(CompletableFuture.anyOf(firstAttempt, closed), timeout);
    }

    /** The connection, if one is open now. */
    public synchronized Optional<Connection> current() {
        return Optional.ofNullable(connection).filter(Connection::isOpen);
    }

    /** A connection for one task. It is not reopened. */
    public record Temporary(Connection connection) implements AutoCloseable {
        @Override
        public void close() {
            connection.abort(CLOSE_MILLIS);
        }
    }

    /** Opens another connection, because a stream whose entries find no room in memory blocks its whole connection. */
    public Temporary openForJournal() throws IOException {
        return openTemporary("scans the journal");
    }

    /** @param activity follows the service's name in the name of the connection */
    public Temporary openTemporary(String activity) throws IOException {
        if (current().isEmpty()) {
            throw new IOException("there is no connection to the broker");
        }
        try {
            return new Temporary(opener.openTemporary(name.replaceFirst(" .*", "") + " " + activity));
        } catch (TimeoutException e) {
            throw new IOException("the broker did not accept a further connection in time", e);
        }
    }

    public Channel channel() throws IOException {
        return channel(current().orElseThrow(() -> new IOException("no connection to the broker")));
    }

    public static Channel channel(Connection connection) throws IOException {
        return connection
                .openChannel()
                .orElseThrow(() -> new IOException(
                        "the connection has reached its channel limit; raise the broker's channel_max"));
    }

    /** Closes a channel, if it is not closed already. */
    public static void abort(Channel channel) {
        try {
            channel.abort();
        } catch (IOException | ShutdownSignalException e) {
            log.debug("The AMQP channel was already closed: {}", e.getMessage());
        }
    }

    /** Why there is no connection now, or null if there is one. */
    public synchronized @Nullable String problem() {
        return isOpen() ? null : problem;
    }

    /** Returns whether there is no connection, unless the first attempt is still under way. */
    public synchronized boolean hasFailed() {
        return !isOpen() && (closed.isDone() || !problem.equals(NOT_YET));
    }

    /** Blocks until the function reports no problem or the timeout expires, and returns the last problem or null. */
    public @Nullable String awaitNoProblem(Supplier<@Nullable String> problem, Duration timeout)
            throws InterruptedException {
        long began = System.nanoTime();
        while (true) {
            var change = Objects.requireNonNull(nextChange.get());
            String found = problem.get();
            Duration left = timeout.minusNanos(System.nanoTime() - began);
            if (found == null || !left.isPositive()) {
                return found;
            }
            Waits.happens(change, left);
        }
    }

    /** To be called when a listener of this link has begun to consume or has ended. */
    void listenersChanged() {
        Objects.requireNonNull(nextChange.getAndSet(new CompletableFuture<>())).complete("changed");
    }

    /** Whether the broker has stopped taking messages (RabbitMQ's memory and disk alarms). */
    public boolean isBlocked() {
        return blocked;
    }

    /** Returns whether the broker blocks the connection now, or has done so within the given time. */
    public boolean wasBlockedWithin(Duration time) {
        if (blocked) {
            return true;
        }
        Long at = unblockedAt;
        return at != null && System.nanoTime() - at < time.toNanos();
    }

    private boolean isOpen() {
        return connection != null && connection.isOpen();
    }

    private void supervise() throws InterruptedException {
        var backoff = new Backoff(Duration.ofMillis(250), LONGEST_PAUSE);
        boolean wasDropped = false;
        while (!closed.isDone()) {
            try {
                closeLast();
                long outOfMemoryErrors = Supervisor.PROCESS.outOfMemoryErrors();
                Connection opened = opener.open(name);
                unclosed = opened;
                if (!wasDropped) {
                    log.info("Broker connection {} is open: {}", name, opened);
                }
                wasDropped = !hold(opened, outOfMemoryErrors);
                if (!wasDropped) {
                    backoff.reset();
                    continue;
                }
                // A broker that accepts and drops at once would be asked without a pause.
            } catch (IOException | TimeoutException | RuntimeException | Error e) {
                String reason = reason(e);
                setProblem(reason);
                firstAttempt.complete("failed");
                problems.occurred(
                        reason,
                        "Broker connection %s cannot be opened and will be retried: %s".formatted(name, reason));
            }
            Waits.happens(closed, backoff.next());
        }
        closeLast();
    }

    /** Offers the connection until it is closed. Returns whether it was open for long enough to count as a success. */
    private boolean hold(Connection opened, long outOfMemoryErrors) throws InterruptedException {
        var gone = new CompletableFuture<String>();
        opened.addBlockedListener(
                why -> {
                    blocked = true;
                    log.warn(
                            "The broker has blocked connection {}: {}. Messages stay in the outbox until the broker's"
                                    + " alarm clears. Free memory or disk space on the broker",
                            name,
                            why);
                },
                () -> {
                    unblockedAt = System.nanoTime();
                    blocked = false;
                    log.info("The broker has unblocked connection {} and accepts messages again", name);
                });
        opened.addShutdownListener(cause -> {
            if (!closed.isDone()) {
                problems.occurred(
                        "lost",
                        "Broker connection %s was lost and will be reopened: %s".formatted(name, cause.getMessage()));
            }
            setProblem(String.valueOf(cause.getMessage()));
            gone.complete("lost");
        });
        synchronized (this) {
            connection = opened;
            notifyAll();
        }
        firstAttempt.complete("open");
        var ended = CompletableFuture.anyOf(closed, gone);
        boolean isSteady = !Waits.happens(ended, STEADY);
        if (isSteady) {
            problems.allEnded("Broker connection %s is stable again".formatted(name));
        }
        while (!Waits.happens(ended, MEMORY_CHECK_INTERVAL)) {
            // Any thread may have dropped a delivery, an acknowledgement or a confirm, including the client's threads.
            if (Supervisor.PROCESS.hasRegainedMemorySince(outOfMemoryErrors)) {
                log.warn(
                        "The process ran out of memory, so broker connection {} is reopened. Unfinished messages are"
                                + " delivered and published again",
                        name);
                break;
            }
        }
        // The link may have been closed while this connection was being opened.
        closeLast();
        return isSteady;
    }

    private void closeLast() {
        Connection last = unclosed;
        if (last == null) {
            return;
        }
        blocked = false;
        last.abort(CLOSE_MILLIS);
        // If the client's reading thread has died, nothing else closes the channels and notifies their consumers.
        if (!closed.isDone() && last instanceof AMQConnection client) {
            client.shutdown(null, false, null, true);
        }
        unclosed = null;
    }

    private synchronized void setProblem(String reason) {
        problem = reason;
    }

    private static String reason(Throwable e) {
        return switch (e) {
            case AuthenticationFailureException refused -> "the broker rejected the user name or password";
            case PossibleAuthenticationFailureException refused ->
                "the broker rejected the user name, the password or the virtual host";
            case UntrustedPeerException untrusted -> String.valueOf(untrusted.getMessage());
            case UnknownHostException unknown -> "cannot resolve host " + unknown.getMessage();
            default -> Failures.describe(e);
        };
    }

    /** Closes the connection, if any, and stops trying. Blocks up to two seconds. */
    @Override
    public void close() {
        boolean isOpen = current().isPresent();
        closed.complete("closed");
        opener.release();
        synchronized (this) {
            notifyAll();
        }
        if (isOpen) {
            try {
                // The supervisor closes the connection. If two threads did, one would close the socket during the
                // other's closing handshake, which is logged as an error.
                supervisor.join(CLOSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
