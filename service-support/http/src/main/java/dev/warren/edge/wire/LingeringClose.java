package dev.warren.edge.wire;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Closes an HTTP/1 connection in stages (RFC 9112, section 9.6) if a request is refused while its body still arrives. An
 * immediate close would reset the connection, and a proxy that is still sending would report 502 instead of the refusal.
 */
final class LingeringClose extends ChannelDuplexHandler {

    private static final int LIMIT_SECONDS = 5;

    private boolean isBodyPending;
    private boolean isRefused;
    private boolean isLingering;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (isLingering) {
            ReferenceCountUtil.release(message);
            if (message instanceof LastHttpContent) {
                context.close();
            }
            return;
        }
        if (message instanceof HttpRequest request) {
            // The codec reads nothing more after a request that is not HTTP.
            isBodyPending = request.decoderResult().isSuccess();
            isRefused = false;
        }
        if (message instanceof LastHttpContent) {
            isBodyPending = false;
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
        if (message instanceof HttpResponse response) {
            isRefused = response.status().code() >= 400;
        }
        context.write(message, written);
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        if (!isBodyPending
                || !isRefused
                || !(context.channel() instanceof DuplexChannel socket)
                || !socket.isActive()) {
            context.close(closed);
            return;
        }
        socket.closeFuture().addListener(done -> closed.trySuccess());
        if (isLingering) {
            return;
        }
        isLingering = true;
        var limit = context.executor().schedule(() -> context.close(), LIMIT_SECONDS, TimeUnit.SECONDS);
        socket.closeFuture().addListener(done -> limit.cancel(false));
        SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls == null) {
            socket.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(done -> socket.shutdownOutput());
        }
        context.read();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (isLingering) {
            context.read();
        } else {
            context.fireChannelReadComplete();
        }
    }
}
