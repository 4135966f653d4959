package dev.warren.edge.gateway;

import dev.warren.edge.wire.PipelineCustomizer;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.http.netty.NettyHttpHeaders;
import io.micronaut.http.server.netty.configuration.NettyHttpServerConfiguration;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import jakarta.inject.Singleton;

/**
 * Applies {@code micronaut.server.netty.max-header-size} to the headers that a client sends, and allows twice as much
 * in a request that a gateway has forwarded. A gateway adds headers, so with one limit for both, a service would refuse
 * through a gateway what it accepts directly. A client that forges {@code Via} only gets the larger limit.
 */
@Singleton
final class HeaderLimit extends PipelineCustomizer {

    private static final int FORWARDED_FACTOR = 2;

    private final int limit;

    HeaderLimit(NettyHttpServerConfiguration server) {
        limit = server.getMaxHeaderSize() / FORWARDED_FACTOR;
    }

    @Override
    protected void customize(ChannelPipeline pipeline) {
        ChannelHandlerContext codec = pipeline.context(HttpServerCodec.class);
        if (codec != null) {
            pipeline.addAfter(codec.name(), null, new Check(limit));
        }
    }

    /** Gives the codec the larger limit. */
    @Singleton
    static final class OfCodec implements BeanCreatedEventListener<NettyHttpServerConfiguration> {

        @Override
        public NettyHttpServerConfiguration onCreated(BeanCreatedEvent<NettyHttpServerConfiguration> event) {
            NettyHttpServerConfiguration server = event.getBean();
            server.setMaxHeaderSize(Math.multiplyExact(server.getMaxHeaderSize(), FORWARDED_FACTOR));
            return server;
        }
    }

    private static final class Check extends ChannelInboundHandlerAdapter {

        private final int limit;

        Check(int limit) {
            this.limit = limit;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request
                    && request.decoderResult() instanceof HttpMessageDecoderResult decoded
                    && decoded.headerSize() > limit
                    && !ProxyHeaders.isForwarded(new NettyHttpHeaders(request.headers(), ConversionService.SHARED))) {
                request.setDecoderResult(DecoderResult.failure(new TooLongHttpHeaderException()));
            }
            context.fireChannelRead(message);
        }
    }
}
