package dev.warren.edge.gateway;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;
import static io.netty.handler.codec.http.HttpHeaderNames.UPGRADE;
import static io.netty.handler.codec.http.HttpHeaderValues.CLOSE;
import static io.netty.handler.codec.http.HttpHeaderValues.WEBSOCKET;

import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.wire.RequestDeadline;
import dev.warren.messaging.registry.Instance;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.ByteBodyHttpResponseWrapper;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.netty.NettyHttpHeaders;
import io.micronaut.http.netty.body.NettyByteBodyFactory;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.extensions.compression.WebSocketServerCompressionHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a WebSocket or a large upload on a connection of its own. Micronaut's client can do neither, and its server
 * has one size limit for all routes. The server receives only the request's head, so that filters, load balancing and
 * error responses work as usual. When the instance responds, the tunnel takes the caller's connection from the server.
 * Each side is read only as fast as the other accepts data. Everything runs on the caller's event loop.
 */
final class Tunnel extends ChannelDuplexHandler {

    static final String SERVER = ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND;

    private static final List<String> BODY_HEADERS =
            List.of("Content-Length", "Transfer-Encoding", "Content-Encoding", "Expect");

    /** An instance that gives up an upload after such a pause has waited for the caller. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final HttpRequest head;
    private final Target target;
    private final long maxUpload;

    /** The messages that arrived before the instance was connected. */
    private final Queue<Object> buffered = new ArrayDeque<>();

    private final Map<String, String> responseHeaders = new ConcurrentHashMap<>();
    private @Nullable ChannelHandlerContext caller;
    private @Nullable Upstream upstream;
    private long uploaded;
    private boolean isRequestComplete;
    private boolean isSwitched;

    Tunnel(HttpRequest head, Target target) {
        this.head = head;
        this.target = target;
        this.maxUpload = target.rule().maxUpload();
    }

    static Optional<Tunnel> of(io.micronaut.http.HttpRequest<?> request) {
        return request instanceof NettyHttpRequest<?> it && it.getNativeRequest() instanceof HeadOnly head
                ? Optional.of(head.tunnel)
                : Optional.empty();
    }

    static boolean isWebSocket(HttpRequest head) {
        return head.method().equals(HttpMethod.GET) && head.headers().containsValue(UPGRADE, WEBSOCKET, true);
    }

    static boolean isInterim(Object message) {
        return message instanceof HttpResponse it && it.status().codeClass() == HttpStatusClass.INFORMATIONAL;
    }

    boolean isUpload() {
        return !isWebSocket(head);
    }

    Target target() {
        return target;
    }

    void addResponseHeaders(Map<String, String> headers) {
        responseHeaders.putAll(headers);
    }

    /**
     * May be called again if the instance cannot be reached.
     *
     * @param timeout from the end of the request until its response begins
     * @return the status of a response that the tunnel is already sending to the caller
     */
    CompletableFuture<ByteBodyHttpResponse<?>> open(Instance to, MutableHttpRequest<?> copy, Duration timeout) {
        if (HttpUtil.getContentLength(head, 0L) > maxUpload) {
            return CompletableFuture.failedFuture(GatewayProblems.tooLarge(maxUpload));
        }
        var next = new Upstream(timeout);
        TunnelConnections.connect(caller().channel(), to, copy.getUri(), next, connected -> {
            if (connected.isSuccess()) {
                next.begin(forwardedHead(copy));
            } else {
                next.result.completeExceptionally(connected.cause());
            }
        });
        return next.result;
    }

    private HttpRequest forwardedHead(MutableHttpRequest<?> copy) {
        var forwarded = new DefaultHttpRequest(HttpVersion.HTTP_1_1, head.method(), target.path());
        var headers = forwarded.headers();
        copy.getHeaders().forEachValue(headers::add);
        BODY_HEADERS.forEach(name -> headers.set(name, head.headers().getAll(name)));
        headers.set("Host", copy.getUri().getRawAuthority());
        if (isWebSocket(head)) {
            headers.set(CONNECTION, UPGRADE).set(UPGRADE, WEBSOCKET);
        }
        return forwarded;
    }

    private ChannelHandlerContext caller() {
        return Objects.requireNonNull(caller);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        caller = context;
        RequestDeadline.lift(context.pipeline());
    }

    /** Applies backpressure, because the server would always read on. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (upstream != null && upstream.channel().isWritable()) {
            context.read();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        read(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message == head) {
            context.fireChannelRead(new HeadOnly(this));
            if (head instanceof HttpContent whole) {
                buffered.add(new DefaultLastHttpContent(whole.content()));
            }
        } else if (upstream == null) {
            buffered.add(message);
        } else {
            upstream.send(message);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (upstream != null) {
            upstream.channel().config().setAutoRead(context.channel().isWritable());
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent idle && idle.state() == IdleState.ALL_IDLE) {
            if (upstream != null && upstream.waitsForCaller()) {
                upstream.fail(RequestDeadline.lateBody());
            } else {
                context.close();
            }
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        buffered.forEach(ReferenceCountUtil::release);
        buffered.clear();
        if (upstream != null) {
            upstream.result.completeExceptionally(new EOFException());
            TunnelConnections.closeAfterFlush(upstream.channel());
        }
        context.fireChannelInactive();
    }

    /** The request that the server receives. If it responds itself, it disconnects, because the body is unread. */
    private static final class HeadOnly extends DefaultFullHttpRequest {

        private final Tunnel tunnel;

        HeadOnly(Tunnel tunnel) {
            super(tunnel.head.protocolVersion(), tunnel.head.method(), tunnel.head.uri(), Unpooled.EMPTY_BUFFER);
            this.tunnel = tunnel;
            headers().set(tunnel.head.headers()).add(CONNECTION, CLOSE).remove(UPGRADE);
            BODY_HEADERS.forEach(headers()::remove);
        }
    }

    /** The connection to the instance. */
    private final class Upstream extends ChannelInboundHandlerAdapter {

        private final CompletableFuture<ByteBodyHttpResponse<?>> result = new CompletableFuture<>();
        private final Duration timeout;
        private @Nullable Channel channel;
        private boolean isResponding;
        private long progressAt = System.nanoTime();

        /** Unlike the channel's own flag, this keeps its value when the connection closes. */
        private boolean isWritable = true;

        Upstream(Duration timeout) {
            this.timeout = timeout;
        }

        Channel channel() {
            return Objects.requireNonNull(channel);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            channel = context.channel();
        }

        void begin(HttpRequest request) {
            if (!caller().channel().isActive()) {
                fail(new EOFException());
                return;
            }
            upstream = this;
            channel().writeAndFlush(request);
            while (!buffered.isEmpty()) {
                send(buffered.remove());
            }
            read(caller());
        }

        boolean waitsForCaller() {
            return !isRequestComplete
                    && !result.isDone()
                    && isWritable
                    && System.nanoTime() - progressAt > PAUSE.toNanos();
        }

        void send(Object message) {
            progressAt = System.nanoTime();
            if (isSwitched) {
                channel().writeAndFlush(message);
            } else if (isRequestComplete || !(message instanceof HttpContent part)) {
                // A further request would bypass the routing rules and the admission.
                ReferenceCountUtil.release(message);
            } else if (part.decoderResult().isFailure()) {
                // Netty reports a malformed chunk as the last one, so the instance would accept a truncated body.
                part.release();
                fail(new EOFException());
            } else if ((uploaded += part.content().readableBytes()) > maxUpload) {
                part.release();
                fail(GatewayProblems.tooLarge(maxUpload));
            } else {
                isRequestComplete = part instanceof LastHttpContent;
                channel().writeAndFlush(part);
                if (isRequestComplete) {
                    var timer = channel()
                            .eventLoop()
                            .schedule(() -> fail(new TimeoutException()), timeout.toNanos(), TimeUnit.NANOSECONDS);
                    result.whenComplete((begun, thrown) -> timer.cancel(false));
                }
            }
        }

        private void fail(Throwable cause) {
            result.completeExceptionally(cause);
            channel().close();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
                ReferenceCountUtil.release(message);
                fail(new IOException("The response of the instance is not valid HTTP"));
            } else if (message instanceof HttpResponse response) {
                responseStarted(response);
            } else if (!isResponding) {
                ReferenceCountUtil.release(message);
            } else {
                caller().writeAndFlush(message);
                if (message instanceof LastHttpContent) {
                    responseEnded();
                }
            }
        }

        private void responseStarted(HttpResponse response) {
            if (result.isDone()) {
                return;
            }
            isSwitched = isWebSocket(head) && response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            if (isInterim(response) && !isSwitched) {
                if (response.status().equals(HttpResponseStatus.CONTINUE)) {
                    caller().writeAndFlush(new DefaultFullHttpResponse(head.protocolVersion(), response.status()));
                }
                return;
            }
            isResponding = true;
            // The caller and the instance negotiate the compression of frames with each other.
            caller().pipeline().remove(WebSocketServerCompressionHandler.class);
            caller().pipeline().remove(SERVER);
            var copied = new NettyHttpHeaders();
            ProxyHeaders.copy(new NettyHttpHeaders(response.headers(), ConversionService.SHARED), copied);
            boolean isChunked = HttpUtil.isTransferEncodingChunked(response);
            response.headers()
                    .set(copied.getNettyHeaders())
                    .set(CONNECTION, isSwitched ? UPGRADE : CLOSE)
                    .set(UPGRADE, isSwitched ? List.of(WEBSOCKET) : List.of());
            HttpUtil.setTransferEncodingChunked(response, isChunked);
            responseHeaders.forEach(response.headers()::set);
            caller().writeAndFlush(response.setProtocolVersion(head.protocolVersion()));
            result.complete(ByteBodyHttpResponseWrapper.wrap(
                    io.micronaut.http.HttpResponse.status(response.status().code(), ""), NettyByteBodyFactory.empty()));
        }

        private void responseEnded() {
            if (isSwitched) {
                caller().pipeline().remove(HttpServerCodec.class);
                channel().pipeline().remove(HttpClientCodec.class);
                read(caller());
            } else {
                channel().close();
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            isWritable = context.channel().isWritable();
            progressAt = System.nanoTime();
            read(caller());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            fail(waitsForCaller() ? RequestDeadline.lateBody() : new IOException(thrown));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (isResponding) {
                TunnelConnections.closeAfterFlush(caller().channel());
            } else if (waitsForCaller()) {
                result.completeExceptionally(RequestDeadline.lateBody());
            } else {
                result.completeExceptionally(new IOException("The instance closed the connection before it responded"));
            }
        }
    }
}
