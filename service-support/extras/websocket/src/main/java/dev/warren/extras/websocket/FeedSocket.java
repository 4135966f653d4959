package dev.warren.extras.websocket;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.feed.Feed;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Callers;
import dev.warren.edge.security.Roles;
import dev.warren.edge.wire.SlowClients;
import dev.warren.messaging.UnavailableException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.security.annotation.Secured;
import io.micronaut.websocket.CloseReason;
import io.micronaut.websocket.WebSocketSession;
import io.micronaut.websocket.annotation.OnClose;
import io.micronaut.websocket.annotation.OnMessage;
import io.micronaut.websocket.annotation.OnOpen;
import io.micronaut.websocket.annotation.ServerWebSocket;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** The feed is asked for more only when the socket has taken the last, so a slow reader is treated as it is over HTTP. */
@ServerWebSocket(FeedSocket.PATH)
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
@Requires(beans = Feed.class)
final class FeedSocket {

    static final String PATH = "/events/socket";

    private static final Logger log = LoggerFactory.getLogger(FeedSocket.class);
    private static final String READER = "reader";
    private static final byte[] SELECTED = "event: selected\n\n".getBytes(StandardCharsets.UTF_8);

    /** Each message gets a reply, even if the client does not read it. */
    private static final int MAX_MESSAGES = 100;

    private final Feed feed;
    private final Callers callers;
    private final ObjectMapper json;

    FeedSocket(Feed feed, Callers callers, ObjectMapper json) {
        this.callers = callers;
        this.feed = feed;
        this.json = json;
    }

    @OnOpen
    public void open(WebSocketSession session, HttpRequest<?> request) {
        Channel connection =
                ((NettyHttpRequest<?>) request).getChannelHandlerContext().channel();
        CloseHandshake.addTo(connection);
        connection.config().setOption(ChannelOption.SO_SNDBUF, SlowClients.STREAM_SEND_BUFFER);
        var reader = new Reader(session, callers.of(request).orElseThrow(), connection.eventLoop());
        session.put(READER, reader);
        reader.follow(() -> new FeedQuery(session.getRequestParameters().asMap(String.class, String.class)));
    }

    @OnMessage(maxPayloadLength = 8_192)
    public void message(String message, WebSocketSession session) {
        session.get(READER, Reader.class).ifPresent(reader -> reader.follow(() -> FeedQuery.of(message, json)));
    }

    @OnClose
    public void close(WebSocketSession session) {
        session.get(READER, Reader.class).ifPresent(Reader::stop);
    }

    private final class Reader {

        private final WebSocketSession session;
        private final Caller caller;
        private final Executor eventLoop;
        private Disposable.Swap following = Disposables.swap();
        private @Nullable String reached;
        private CompletableFuture<?> written = CompletableFuture.completedFuture(null);
        private int messages;
        private boolean isRefused;

        Reader(WebSocketSession session, Caller caller, Executor eventLoop) {
            this.session = session;
            this.caller = caller;
            this.eventLoop = eventLoop;
        }

        synchronized void stop() {
            following.dispose();
        }

        synchronized void follow(Supplier<FeedQuery> parser) {
            if (isRefused) {
                return;
            }
            stop();
            var subscription = Disposables.swap();
            following = subscription;
            try {
                if (messages++ > MAX_MESSAGES) {
                    throw new ProblemException(
                            HttpStatus.TOO_MANY_REQUESTS,
                            "TOO_MANY_REQUESTS",
                            "The limit is %s messages per connection. Reconnect with lastEventId"
                                    .formatted(MAX_MESSAGES));
                }
                FeedQuery query = parser.get();
                // Subscribes even if the filter was replaced since, because only that frees the reader at once.
                feed.open(caller, query.selection(caller), query.position(reached), 0, /* positions= */ false)
                        .thenAccept(blocks -> subscription.update(blocks.startWith(Mono.just(SELECTED))
                                .concatMap(
                                        chunk -> Mono.fromFuture(
                                                inTurn(() -> send(chunk, subscription)), /* suppressCancel= */ true),
                                        0)
                                .subscribe(null, this::broken, () -> session.close(CloseReason.GOING_AWAY))))
                        .exceptionally(failure -> {
                            refuse(Objects.requireNonNullElse(failure.getCause(), failure));
                            return null;
                        });
            } catch (ProblemException e) {
                refuse(e);
            }
        }

        private synchronized void refuse(Throwable failure) {
            switch (failure) {
                case ProblemException e ->
                    refuse(e.problem().code(), e.problem().detail());
                case UnavailableException e -> refuse(Codes.UNAVAILABLE, String.valueOf(e.getMessage()));
                default -> {
                    log.error("Could not open the live feed for a WebSocket", failure);
                    session.close(CloseReason.INTERNAL_ERROR);
                }
            }
        }

        /** No message may come between the fragments of another, even if the filter is replaced. */
        private synchronized CompletableFuture<?> inTurn(Supplier<CompletableFuture<?>> write) {
            written = written.thenComposeAsync(done -> write.get(), eventLoop);
            return written;
        }

        private synchronized CompletableFuture<?> send(byte[] chunk, Disposable subscription) {
            CompletableFuture<?> last = CompletableFuture.completedFuture(null);
            if (subscription.isDisposed()) {
                return last;
            }
            if (chunk.length > Feed.CHUNK_BYTES) {
                var event = LargeEvent.of(chunk);
                reached = event.head().id();
                return event.fragments(json)
                        .concatMap(fragment -> Mono.fromFuture(session.sendAsync(fragment)), 0)
                        .then()
                        .toFuture();
            }
            for (Frame frame : Frame.of(chunk)) {
                reached = frame.id() == null ? reached : frame.id();
                last = send(frame);
            }
            return last;
        }

        private CompletableFuture<?> send(Frame frame) {
            return session.sendAsync(json.valueToTree(frame).toString());
        }

        private void refuse(String code, String detail) {
            String why = json.createObjectNode()
                    .put("code", code)
                    .put("detail", detail)
                    .toString();
            isRefused = true;
            inTurn(() -> send(new Frame(null, "refused", why)))
                    .copy()
                    .orTimeout(CloseHandshake.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .whenComplete((sent, failure) -> session.close(CloseReason.POLICY_VIOLATION));
        }

        private void broken(Throwable why) {
            log.debug("Closing a WebSocket connection to the live feed: {}", why.getMessage());
            session.close(CloseReason.GOING_AWAY);
        }
    }
}
