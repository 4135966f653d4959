package dev.warren.extras.websocket;

import dev.warren.edge.wire.PipelineCustomizer;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.extensions.compression.WebSocketServerCompressionHandler;
import jakarta.inject.Singleton;

/** Declines the compression that browsers offer for the feed, because zlib takes some 300 kB for each connection. */
@Singleton
final class UncompressedFrames extends PipelineCustomizer {

    @Override
    protected void customize(ChannelPipeline pipeline) {
        ChannelHandlerContext compression = pipeline.context(WebSocketServerCompressionHandler.class);
        if (compression != null) {
            pipeline.addBefore(compression.name(), null, new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object message) {
                    if (message instanceof HttpRequest request && request.uri().contains(FeedSocket.PATH)) {
                        request.headers().remove(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS);
                    }
                    context.fireChannelRead(message);
                }
            });
        }
    }
}
