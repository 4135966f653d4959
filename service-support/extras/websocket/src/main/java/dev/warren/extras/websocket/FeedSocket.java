package dev.warren.extras.websocket;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.feed.Feed;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Callers;
import dev.warren.edge.security.Roles;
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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** The feed is asked for more only when the socket has taken the last, so a slow reader is treated as it is over HTTP. */
@ServerWebSocket("/events/socket")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
@Requires(beans = Feed.class)
final class FeedSocket {

    private static final Logger log = LoggerFactory.getLogger(FeedSocket.class);
    private static final String READER = "reader";

    /** Each is answered, whether the reader takes that or not. */
    private static final int MOST_WISHES = 100;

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
        var reader = new Reader(session, callers.of(request).orElseThrow());
        session.put(READER, reader);
        reader.follow(() -> new Wish(session.getRequestParameters().asMap(String.class, String.class)));
    }

    @OnMessage(maxPayloadLength = 8_192)
    public void wish(String message, WebSocketSession session) {
        session.get(READER, Reader.class).ifPresent(reader -> reader.follow(() -> Wish.of(message, json)));
    }

    @OnClose
    public void close(WebSocketSession session) {
        session.get(READER, Reader.class).ifPresent(Reader::stop);
    }

    private final class Reader {

        private final WebSocketSession session;
        private final Caller caller;
        private Disposable.Swap following = Disposables.swap();
        private @Nullable String reached;
        private int wishes;

        Reader(WebSocketSession session, Caller caller) {
            this.session = session;
            this.caller = caller;
        }

        synchronized void stop() {
            following.dispose();
        }

        synchronized void follow(Supplier<Wish> told) {
            stop();
            var turn = Disposables.swap();
            following = turn;
            try {
                if (wishes++ > MOST_WISHES) {
                    throw new ProblemException(
                            HttpStatus.TOO_MANY_REQUESTS,
                            "TOO_MANY_REQUESTS",
                            "The limit is %s messages per connection. Reconnect with lastEventId"
                                    .formatted(MOST_WISHES));
                }
                Wish wish = told.get();
                // Subscribed to even if the reader has gone on since: only then the feed lets go of it at once.
                feed.open(caller, wish.selection(caller), wish.place(reached), 0, /* positions= */ false)
                        .thenAccept(blocks -> turn.update(blocks.map(Frame::of)
                                .startWith(Mono.just(List.of(new Frame(null, "selected", null))))
                                .concatMap(frames -> Mono.fromFuture(send(frames, turn)), 0)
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

        private synchronized CompletableFuture<?> send(List<Frame> frames, Disposable turn) {
            CompletableFuture<?> last = CompletableFuture.completedFuture(null);
            for (Frame frame : turn.isDisposed() ? List.<Frame>of() : frames) {
                reached = frame.id() == null ? reached : frame.id();
                last = session.sendAsync(json.valueToTree(frame).toString());
            }
            return last;
        }

        private void refuse(String code, String detail) {
            String why = json.createObjectNode()
                    .put("code", code)
                    .put("detail", detail)
                    .toString();
            send(List.of(new Frame(null, "refused", why)), following);
            session.close(CloseReason.POLICY_VIOLATION);
        }

        private void broken(Throwable why) {
            log.debug("Closing a WebSocket connection to the live feed: {}", why.getMessage());
            session.close(CloseReason.GOING_AWAY);
        }
    }
}
