package dev.warren.extras.websocket;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Closes a WebSocket as RFC 6455 requires: each side sends one close frame, and then the server closes the connection.
 * Micronaut does not wait for the reply to its own close frame.
 */
final class CloseHandshake extends ChannelDuplexHandler {

    /** For a client that does not reply, or reads nothing at all. */
    static final int TIMEOUT_SECONDS = 5;

    private boolean isClosing;

    /** Call once the connection has been upgraded. */
    static void addTo(Channel connection) {
        ChannelHandlerContext decoder = connection.pipeline().context(WebSocketFrameDecoder.class);
        // A connection that is closed already has no handlers.
        if (decoder != null) {
            connection.pipeline().addAfter(decoder.name(), null, new CloseHandshake());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof CloseWebSocketFrame close) {
            if (isClosing) {
                close.release();
                context.close();
            } else {
                startClosing(context);
                context.writeAndFlush(close).addListener(sent -> context.close());
            }
        } else if (isClosing) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
        if (isClosing) {
            ReferenceCountUtil.release(message);
            written.trySuccess();
            return;
        }
        if (message instanceof CloseWebSocketFrame) {
            startClosing(context);
        }
        context.write(message, written);
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        if (isClosing) {
            context.channel().closeFuture().addListener(done -> closed.trySuccess());
        } else {
            context.close(closed);
        }
    }

    private void startClosing(ChannelHandlerContext context) {
        isClosing = true;
        var timeout = context.executor().schedule(() -> context.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        context.channel().closeFuture().addListener(done -> timeout.cancel(false));
    }
}
