package dev.warren.edge.wire;

import dev.warren.internal.support.ProblemLog;
import io.micronaut.http.MediaType;
import io.micronaut.http.server.netty.configuration.NettyHttpServerConfiguration;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import jakarta.inject.Singleton;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory that clients take by not reading a response, or by not finishing a request. Each connection buffers
 * little. If all together still hold too much, those that have gone longest without progress are closed.
 */
@Singleton
public final class SlowClients extends PipelineCustomizer {

    /** The kernel's buffer for a stream of events, of which thousands are open. Only small writes are fast with it. */
    public static final int STREAM_SEND_BUFFER = 8 * 1024;

    static final int LIMIT_MIB = 32;

    /** The kernel would grow it to megabytes, which count toward a container's memory limit. */
    private static final int SEND_BUFFER = 64 * 1024;

    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(2 * 1024, 4 * 1024);

    /** The headers and the objects of a request in progress. */
    private static final int REQUEST_BYTES = 16 * 1024;

    /** What zlib allocates for a streamed response, until it ends. */
    private static final int COMPRESSOR_BYTES = 256 * 1024;

    private static final Logger log = LoggerFactory.getLogger(SlowClients.class);

    private final ProblemLog problems = new ProblemLog(log);
    private final WaitingBytes<Channel> waiting = new WaitingBytes<>(LIMIT_MIB << 20);
    private final long largestBody;
    private final boolean isSendBufferConfigured;

    SlowClients(NettyHttpServerConfiguration server) {
        largestBody = server.getMaxRequestBufferSize();
        isSendBufferConfigured = server.getChildOptions().containsKey(ChannelOption.SO_SNDBUF);
    }

    @Override
    protected void customize(ChannelPipeline pipeline) {
        ChannelHandlerContext codec = pipeline.context(HttpServerCodec.class);
        if (codec == null) {
            codec = pipeline.context(Http2StreamFrameToHttpObjectCodec.class);
        }
        if (codec != null) {
            pipeline.channel().config().setWriteBufferWaterMark(WATER_MARK);
            setSendBuffer(pipeline.channel(), SEND_BUFFER);
            pipeline.addAfter(codec.name(), null, new Handler());
        }
    }

    private void setSendBuffer(Channel connection, int bytes) {
        if (!isSendBufferConfigured && connection.isActive()) {
            connection.config().setOption(ChannelOption.SO_SNDBUF, bytes);
        }
    }

    private void abort(Channel connection) {
        problems.occurred(
                "limit",
                ("Closed the connection of a client that stopped reading its response or sending its request, because"
                                + " such connections together hold more than %s MiB")
                        .formatted(LIMIT_MIB));
        connection.eventLoop().execute(() -> {
            ChannelHandlerContext first = connection.pipeline().firstContext();
            if (first != null && connection.isActive()) {
                // A reset frees the kernel's buffer too, and no client takes it for the end of a complete response.
                connection.config().setOption(ChannelOption.SO_LINGER, 0);
                // The other handlers would wait for the client before they close.
                first.close();
            }
        });
    }

    private final class Handler extends ChannelDuplexHandler {

        private long upload;
        private boolean isCompressing;
        private boolean isEventStream;
        private long reported;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request) {
                // The size of a decompressed body is not known here.
                upload = REQUEST_BYTES
                        + (request.headers().contains(HttpHeaderNames.CONTENT_ENCODING) ? largestBody : 0);
            }
            if (message instanceof LastHttpContent) {
                upload = 0;
            } else if (message instanceof HttpContent part) {
                upload += part.content().readableBytes();
            }
            context.fireChannelRead(message);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            report(context.channel());
            context.fireChannelReadComplete();
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            if (message instanceof HttpResponse response && !(message instanceof FullHttpResponse)) {
                isCompressing = response.headers().contains(HttpHeaderNames.CONTENT_ENCODING);
                isEventStream = response.headers()
                        .get(HttpHeaderNames.CONTENT_TYPE, "")
                        .startsWith(MediaType.TEXT_EVENT_STREAM);
                if (isEventStream) {
                    setSendBuffer(context.channel(), STREAM_SEND_BUFFER);
                }
            } else if (message instanceof LastHttpContent) {
                if (isEventStream) {
                    // A proxy uses the connection again.
                    setSendBuffer(context.channel(), SEND_BUFFER);
                }
                isEventStream = false;
                isCompressing = false;
            }
            context.write(message, written);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            context.flush();
            report(context.channel());
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            // Most writes make the channel unwritable until they are flushed, so only a flush shows what has to wait.
            if (context.channel().isWritable()) {
                report(context.channel());
            }
            context.fireChannelWritabilityChanged();
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            waiting.set(context.channel(), 0);
        }

        private void report(Channel connection) {
            // A larger body is streamed, and not held.
            long bytes =
                    upload > REQUEST_BYTES ? REQUEST_BYTES + Math.min(upload - REQUEST_BYTES, largestBody) : upload;
            if (!connection.isActive()) {
                bytes = 0;
            } else if (!connection.isWritable()) {
                bytes += connection.bytesBeforeWritable() + WATER_MARK.low() + (isCompressing ? COMPRESSOR_BYTES : 0);
            }
            if (bytes > 0 || reported > 0) {
                reported = bytes;
                waiting.set(connection, bytes).forEach(SlowClients.this::abort);
            }
        }
    }
}
