package dev.warren.edge.wire;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import io.micronaut.http.HttpStatus;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time in which a client sends the headers of a request, and then its body. Late headers close the
 * connection, and a late body gets 408. The server's own timeout covers only a connection that is silent for minutes.
 */
@Singleton
public class RequestDeadline extends PipelineCustomizer {

    private final Duration limit;

    @Inject
    RequestDeadline() {
        this(Duration.ofSeconds(20));
    }

    protected RequestDeadline(Duration limit) {
        this.limit = limit;
    }

    /** Returns the 408 for a body that did not arrive in time. */
    public static ProblemException lateBody() {
        return new ProblemException(
                HttpStatus.REQUEST_TIMEOUT,
                Codes.REQUEST_TIMEOUT,
                "The request body did not arrive in time. Send the request again, without a pause");
    }

    /** Removes the deadline from a connection that streams a large upload or a WebSocket from now on. */
    public static void lift(ChannelPipeline pipeline) {
        if (pipeline.get(Handler.class) instanceof Handler handler) {
            handler.isLifted = true;
        }
    }

    @Override
    protected void customize(ChannelPipeline pipeline) {
        var handler = new Handler(limit);
        if (pipeline.context(HttpServerCodec.class) instanceof ChannelHandlerContext codec) {
            pipeline.addAfter(codec.name(), null, handler);
            pipeline.addBefore(codec.name(), null, new FirstByte(handler));
        } else if (pipeline.context(Http2StreamFrameToHttpObjectCodec.class) instanceof ChannelHandlerContext codec) {
            pipeline.addAfter(codec.name(), null, handler);
        }
    }

    /** The codec passes nothing on until the headers are complete. */
    private static final class FirstByte extends ChannelInboundHandlerAdapter {

        private final Handler handler;

        FirstByte(Handler handler) {
            this.handler = handler;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (handler.awaited == Part.NOTHING) {
                handler.await(Part.HEADERS);
            }
            context.fireChannelRead(bytes);
        }
    }

    private enum Part {
        NOTHING,
        HEADERS,
        BODY
    }

    private static final class Handler extends ChannelDuplexHandler {

        private final Duration limit;
        private Part awaited = Part.NOTHING;
        private @Nullable Future<?> timer;
        private int unanswered;
        private boolean isResponding;
        private boolean isLate;
        private boolean isLifted;

        Handler(Duration limit) {
            this.limit = limit;
        }

        void await(Part part) {
            awaited = part;
            if (timer != null) {
                timer.cancel(false);
                timer = null;
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest) {
                unanswered++;
                await(Part.BODY);
            }
            if (message instanceof LastHttpContent) {
                await(Part.NOTHING);
            }
            context.fireChannelRead(message);
        }

        /** Most requests arrive in one read, and need no timer. */
        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            if (awaited != Part.NOTHING && timer == null && context.channel().isActive()) {
                schedule(context);
            }
            context.fireChannelReadComplete();
        }

        private void schedule(ChannelHandlerContext context) {
            timer = context.executor().schedule(() -> expire(context), limit.toNanos(), TimeUnit.NANOSECONDS);
        }

        private void expire(ChannelHandlerContext context) {
            // Without the codec, the connection has switched to another protocol.
            if (isLifted || (awaited == Part.HEADERS && context.pipeline().get(HttpServerCodec.class) == null)) {
                return;
            }
            if (unanswered > (awaited == Part.BODY ? 1 : 0)) {
                // The server may not read this request before it has responded to the earlier ones.
                schedule(context);
            } else if (unanswered == 0 || isResponding) {
                context.channel().close();
            } else {
                isLate = true;
                context.fireExceptionCaught(lateBody());
            }
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            if (message instanceof HttpResponse response
                    && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                isResponding = true;
                if (isLate) {
                    response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
                }
            }
            boolean isEnd = isResponding && message instanceof LastHttpContent;
            if (isEnd) {
                isResponding = false;
                unanswered--;
            }
            context.write(
                    message, isEnd && isLate ? written.unvoid().addListener(ChannelFutureListener.CLOSE) : written);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            await(Part.NOTHING);
        }
    }
}
