package dev.warren.edge.gateway;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;
import static io.netty.handler.codec.http.HttpHeaderNames.UPGRADE;
import static io.netty.handler.codec.http.HttpHeaderValues.CLOSE;
import static io.netty.handler.codec.http.HttpHeaderValues.WEBSOCKET;

import dev.warren.edge.gateway.Targets.Target;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket or a large upload, on a connection of its own to the owner. The server is given the head alone, so that its filters, the balancer and
 * its problems work as ever; once the owner answers, the caller's connection is taken from it. Each side is read only as fast as the other takes
 * it, and ends with it. Everything happens on the event loop of the caller's connection.
 */
final class Tunnel extends ChannelDuplexHandler {

    static final String SERVER = ChannelPipelineCustomizer.HANDLER_MICRONAUT_INBOUND;

    private final HttpRequest head;
    private final Target target;

    /** What was read before there was an owner. */
    private final Queue<Object> held = new ArrayDeque<>();

    private final Map<String, String> told = new ConcurrentHashMap<>();
    private @Nullable ChannelHandlerContext caller;
    private @Nullable Owner owner;
    private long uploaded;
    private boolean isWhole;
    private boolean isSwitched;

    Tunnel(HttpRequest head, Target target) {
        this.head = head;
        this.target = target;
    }

    static Optional<Tunnel> of(io.micronaut.http.HttpRequest<?> request) {
        return request instanceof NettyHttpRequest<?> it && it.getNativeRequest() instanceof HeadAlone head
                ? Optional.of(head.tunnel)
                : Optional.empty();
    }

    static boolean isSocket(HttpRequest head) {
        return head.method().equals(HttpMethod.GET) && head.headers().containsValue(UPGRADE, WEBSOCKET, true);
    }

    static boolean isInterim(Object message) {
        return message instanceof HttpResponse it && it.status().codeClass() == HttpStatusClass.INFORMATIONAL;
    }

    Target target() {
        return target;
    }

    /** Adds headers to the answer. */
    void tell(Map<String, String> headers) {
        told.putAll(headers);
    }

    /**
     * May be called again if the instance cannot be reached.
     *
     * @param patience from the end of the request until its answer begins
     * @return the status of an answer that is on its way to the caller already
     */
    CompletableFuture<ByteBodyHttpResponse<?>> open(Instance to, MutableHttpRequest<?> copy, Duration patience) {
        if (HttpUtil.getContentLength(head, 0L) > target.rule().mostUploaded()) {
            return CompletableFuture.failedFuture(Answers.tooLarge(target.rule().mostUploaded()));
        }
        var next = new Owner(patience);
        Dialling.connect(caller().channel(), to, copy.getUri(), next).addListener(dialled -> {
            if (dialled.isSuccess()) {
                next.begin(Dialling.head(head, copy, target.path(), isSocket(head)));
            } else {
                next.answer.completeExceptionally(dialled.cause());
            }
        });
        return next.answer;
    }

    private ChannelHandlerContext caller() {
        return Objects.requireNonNull(caller);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        caller = context;
    }

    /** The server would read on, wherever it is to go. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (owner != null && owner.channel().isWritable()) {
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
            context.fireChannelRead(new HeadAlone(this));
            if (head instanceof HttpContent whole) {
                held.add(new DefaultLastHttpContent(whole.content()));
            }
        } else if (owner == null) {
            held.add(message);
        } else {
            owner.take(message);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (owner != null) {
            owner.channel().config().setAutoRead(context.channel().isWritable());
        }
        context.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent idle && idle.state() == IdleState.ALL_IDLE) {
            context.close();
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        held.forEach(ReferenceCountUtil::release);
        held.clear();
        if (owner != null) {
            owner.answer.completeExceptionally(new EOFException());
            Dialling.hangUp(owner.channel());
        }
        context.fireChannelInactive();
    }

    /** What the server sees. If it answers that itself it hangs up, as the body was not read. */
    private static final class HeadAlone extends DefaultFullHttpRequest {

        private final Tunnel tunnel;

        HeadAlone(Tunnel tunnel) {
            super(tunnel.head.protocolVersion(), tunnel.head.method(), tunnel.head.uri(), Unpooled.EMPTY_BUFFER);
            this.tunnel = tunnel;
            headers().set(tunnel.head.headers()).add(CONNECTION, CLOSE).remove(UPGRADE);
            Dialling.OF_THE_BODY.forEach(headers()::remove);
        }
    }

    /** The other end. */
    private final class Owner extends ChannelInboundHandlerAdapter {

        private final CompletableFuture<ByteBodyHttpResponse<?>> answer = new CompletableFuture<>();
        private final Duration patience;
        private @Nullable Channel channel;
        private boolean answers;

        Owner(Duration patience) {
            this.patience = patience;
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
            owner = this;
            channel().writeAndFlush(request);
            while (!held.isEmpty()) {
                take(held.remove());
            }
            read(caller());
        }

        void take(Object message) {
            if (isSwitched) {
                channel().writeAndFlush(message);
            } else if (isWhole || !(message instanceof HttpContent part)) {
                // A further request would reach the owner past every rule.
                ReferenceCountUtil.release(message);
            } else if ((uploaded += part.content().readableBytes())
                    > target.rule().mostUploaded()) {
                part.release();
                fail(Answers.tooLarge(target.rule().mostUploaded()));
            } else {
                isWhole = part instanceof LastHttpContent;
                channel().writeAndFlush(part);
                if (isWhole) {
                    var late = channel()
                            .eventLoop()
                            .schedule(() -> fail(new TimeoutException()), patience.toNanos(), TimeUnit.NANOSECONDS);
                    answer.whenComplete((begun, thrown) -> late.cancel(false));
                }
            }
        }

        private void fail(Throwable why) {
            answer.completeExceptionally(why);
            channel().close();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
                ReferenceCountUtil.release(message);
                fail(new IOException("The response of the instance is not valid HTTP"));
            } else if (message instanceof HttpResponse response) {
                begins(response);
            } else if (!answers) {
                ReferenceCountUtil.release(message);
            } else {
                caller().writeAndFlush(message);
                if (message instanceof LastHttpContent) {
                    ends();
                }
            }
        }

        private void begins(HttpResponse response) {
            if (answer.isDone()) {
                return;
            }
            isSwitched = isSocket(head) && response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            if (isInterim(response) && !isSwitched) {
                if (response.status().equals(HttpResponseStatus.CONTINUE)) {
                    caller().writeAndFlush(new DefaultFullHttpResponse(head.protocolVersion(), response.status()));
                }
                return;
            }
            answers = true;
            // What the frames are compressed with is agreed between the two ends.
            caller().pipeline().remove(WebSocketServerCompressionHandler.class);
            caller().pipeline().remove(SERVER);
            var passed = new NettyHttpHeaders();
            Headers.pass(new NettyHttpHeaders(response.headers(), ConversionService.SHARED), passed, Set.of());
            boolean isChunked = HttpUtil.isTransferEncodingChunked(response);
            response.headers()
                    .set(passed.getNettyHeaders())
                    .set(CONNECTION, isSwitched ? UPGRADE : CLOSE)
                    .set(UPGRADE, isSwitched ? List.of(WEBSOCKET) : List.of());
            HttpUtil.setTransferEncodingChunked(response, isChunked);
            told.forEach(response.headers()::set);
            caller().writeAndFlush(response.setProtocolVersion(head.protocolVersion()));
            answer.complete(ByteBodyHttpResponseWrapper.wrap(
                    io.micronaut.http.HttpResponse.status(response.status().code(), ""), NettyByteBodyFactory.empty()));
        }

        private void ends() {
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
            read(caller());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            fail(new IOException(thrown));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (answers) {
                Dialling.hangUp(caller().channel());
            } else {
                answer.completeExceptionally(new IOException("The instance closed the connection before it responded"));
            }
        }
    }
}
