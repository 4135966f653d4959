package dev.warren.edge.gateway;

import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.wire.PipelineCustomizer;
import io.micronaut.context.BeanProvider;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.http.netty.NettyHttpHeaders;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.web.router.Router;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Gives a {@link Tunnel} to each request that Micronaut's server and client cannot forward. */
@Singleton
final class Tunnels extends PipelineCustomizer {

    private final BeanProvider<Targets> targets;
    private final BeanProvider<Router> router;
    private final long maxRequestSize;

    Tunnels(BeanProvider<Targets> targets, BeanProvider<Router> router, HttpServerConfiguration server) {
        this.targets = targets;
        this.router = router;
        this.maxRequestSize = server.getMaxRequestSize();
    }

    @Override
    protected void customize(ChannelPipeline pipeline) {
        if (pipeline.get(Tunnel.SERVER) != null) {
            pipeline.addBefore(Tunnel.SERVER, null, new Detector());
        }
    }

    private Optional<Target> target(HttpRequest head) {
        boolean isWebSocket = Tunnel.isWebSocket(head);
        if (!isWebSocket
                && !HttpUtil.isTransferEncodingChunked(head)
                && HttpUtil.getContentLength(head, 0L) <= maxRequestSize) {
            return Optional.empty();
        }
        try {
            var uri = new URI(head.uri());
            var headers = new NettyHttpHeaders(head.headers(), ConversionService.SHARED);
            boolean isOwn =
                    router.get().findAny(uri.getRawPath(), null).findAny().isPresent();
            return targets.get()
                    .find(head.method().name(), () -> uri, headers, isOwn)
                    .filter(it -> isWebSocket || it.rule().maxUpload() > 0);
        } catch (URISyntaxException refusedByTheServer) {
            return Optional.empty();
        }
    }

    private final class Detector extends ChannelDuplexHandler {

        /** A tunnel takes over the connection, so it would overtake the responses to these requests. */
        private int unanswered;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest head
                    && unanswered++ == 0
                    && head.decoderResult().isSuccess()
                    && head.uri().startsWith("/")) {
                target(head).ifPresent(it -> context.pipeline().replace(this, null, new Tunnel(head, it)));
            }
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            if (message instanceof LastHttpContent && !Tunnel.isInterim(message)) {
                unanswered--;
            }
            context.write(message, written);
        }
    }
}
