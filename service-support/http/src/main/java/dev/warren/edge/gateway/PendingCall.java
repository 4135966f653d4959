package dev.warren.edge.gateway;

import io.micronaut.http.HttpRequest;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A call whose response has not started. The client keeps its pooled connection until the instance responds, even if
 * the request body has failed, and an instance that waits for the rest of that body never does. Thread-safe.
 */
final class PendingCall {

    /** The attribute in which the client stores the connection of a request. */
    private static final String CHANNEL = "netty_channel";

    private static final long CONNECTING_POLL_MILLIS = 50;

    private volatile @Nullable HttpRequest<?> request;
    private volatile boolean hasResponse;
    private volatile boolean hasFailed;

    void sending(HttpRequest<?> sent) {
        request = sent;
    }

    /** Must be called on the connection's event loop, before the client returns the connection to its pool. */
    void responded() {
        hasResponse = true;
    }

    void failed() {
        hasFailed = true;
    }

    /** Closes the connection. Once a response has started, closing the response does that instead. */
    void abandon() {
        // Read first: a call that has failed without a connection will not get one.
        boolean isOver = hasFailed;
        Optional<Channel> connection =
                Optional.ofNullable(request).flatMap(it -> it.getAttribute(CHANNEL, Channel.class));
        if (connection.isPresent()) {
            connection.get().eventLoop().execute(() -> closeUnlessResponded(connection.get()));
        } else if (!isOver) {
            // The client has no callback for the moment at which a call gets its connection.
            CompletableFuture.delayedExecutor(CONNECTING_POLL_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(this::abandon);
        }
    }

    private void closeUnlessResponded(Channel connection) {
        if (!hasResponse) {
            connection.close();
        }
    }
}
