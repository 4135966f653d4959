package dev.warren.edge.gateway;

import dev.warren.edge.gateway.Targets.Target;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.core.convert.ConversionService;
import io.micronaut.http.netty.NettyHttpHeaders;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.micronaut.web.router.Router;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sees each request before the server does, and gives a {@link Tunnel} to those that the server could not pass on. */
@Singleton
final class Tunnels implements BeanCreatedEventListener<NettyServerCustomizer.Registry> {

    private final BeanProvider<Targets> targets;
    private final BeanProvider<Router> router;
    private final BeanProvider<HttpServerConfiguration> server;

    Tunnels(BeanProvider<Targets> targets, BeanProvider<Router> router, BeanProvider<HttpServerConfiguration> server) {
        this.targets = targets;
        this.router = router;
        this.server = server;
    }

    @Override
    public NettyServerCustomizer.Registry onCreated(BeanCreatedEvent<NettyServerCustomizer.Registry> event) {
        event.getBean().register(new OnEachChannel(null, server.get().getMaxRequestSize()));
        return event.getBean();
    }

    private Optional<Target> target(HttpRequest head, long mostHeld) {
        boolean isSocket = Tunnel.isSocket(head);
        if (!isSocket && !HttpUtil.isTransferEncodingChunked(head) && HttpUtil.getContentLength(head, 0L) <= mostHeld) {
            return Optional.empty();
        }
        try {
            var uri = new URI(head.uri());
            var headers = new NettyHttpHeaders(head.headers(), ConversionService.SHARED);
            boolean isOwn =
                    router.get().findAny(uri.getRawPath(), null).findAny().isPresent();
            return targets.get()
                    .find(head.method().name(), () -> uri, headers, isOwn)
                    .filter(it -> isSocket || it.rule().mostUploaded() > 0);
        } catch (URISyntaxException refusedByTheServer) {
            return Optional.empty();
        }
    }

    private final class OnEachChannel extends ChannelDuplexHandler implements NettyServerCustomizer {

        private final @Nullable Channel channel;
        private final long mostHeld;

        /** A tunnel takes the connection over, and would overtake these. */
        private int unanswered;

        OnEachChannel(@Nullable Channel channel, long mostHeld) {
            this.channel = channel;
            this.mostHeld = mostHeld;
        }

        @Override
        public NettyServerCustomizer specializeForChannel(Channel child, ChannelRole role) {
            return new OnEachChannel(child, mostHeld);
        }

        @Override
        public void onStreamPipelineBuilt() {
            if (channel != null && channel.pipeline().get(Tunnel.SERVER) != null) {
                channel.pipeline().addBefore(Tunnel.SERVER, null, this);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest head
                    && unanswered++ == 0
                    && head.decoderResult().isSuccess()
                    && head.uri().startsWith("/")) {
                target(head, mostHeld).ifPresent(it -> context.pipeline().replace(this, null, new Tunnel(head, it)));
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
