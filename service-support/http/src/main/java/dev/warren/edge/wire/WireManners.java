package dev.warren.edge.wire;

import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.util.ReferenceCountUtil;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Puts right, next to the codec, what the server would misread or leave unsaid. */
@Singleton
final class WireManners implements BeanCreatedEventListener<NettyServerCustomizer.Registry> {

    @Override
    public NettyServerCustomizer.Registry onCreated(BeanCreatedEvent<NettyServerCustomizer.Registry> event) {
        event.getBean().register(new ForEachChannel() {});
        return event.getBean();
    }

    /** The server as a whole has no handlers. */
    private interface ForEachChannel extends NettyServerCustomizer {

        @Override
        default NettyServerCustomizer specializeForChannel(Channel child, ChannelRole role) {
            return new NextToCodec(child);
        }
    }

    /** Puts the handlers between the codec and the server: that of a connection with HTTP/1, that of each request with HTTP/2. */
    private record NextToCodec(Channel channel) implements ForEachChannel {

        @Override
        public void onStreamPipelineBuilt() {
            // By its class: without TLS the codec has no name, as the connection may yet turn to HTTP/2.
            ChannelHandlerContext codec = channel.pipeline().context(HttpServerCodec.class);
            if (codec == null) {
                codec = channel.pipeline().context(Http2StreamFrameToHttpObjectCodec.class);
            }
            if (codec != null) {
                for (var handler : List.of(
                        new LingeringClose(),
                        new BrokenBodies(),
                        new MisreadRequests(),
                        new PromisedHeaders(),
                        new OldClients())) {
                    channel.pipeline().addAfter(codec.name(), null, handler);
                }
            }
        }
    }

    /**
     * Hangs up on a client whose body turns out to be no HTTP, as when it had broken off, or whose connection was reset. The server itself would
     * take what came before for the whole, or the reset for a failure of its own.
     */
    private static final class BrokenBodies extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            // A broken head is answered 400 by the server.
            boolean isBrokenBody = message instanceof HttpContent body
                    && !(message instanceof HttpMessage)
                    && body.decoderResult().isFailure();
            if (isBrokenBody) {
                ReferenceCountUtil.release(message);
                context.close();
            } else {
                context.fireChannelRead(message);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            if (thrown instanceof IOException) {
                // What is read of the request then ends as if the client had hung up.
                context.close();
            } else {
                context.fireExceptionCaught(thrown);
            }
        }
    }

    /**
     * Puts into other words what the server would read otherwise than it is meant. {@code //orders} is {@code /orders} below a base URL, or through
     * a proxy, that ends with one slash too many; the server would take the name for a host, and answer what is at the top. And of the media
     * ranges in {@code Accept} the server knows only the one of everything.
     */
    private static final class MisreadRequests extends ChannelInboundHandlerAdapter {

        private static final Pattern SLASHES = Pattern.compile("^/+");
        private static final String RANGE = "application/*";
        private static final String EVERYTHING = "*/*";

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request) {
                if (request.uri().startsWith("//")) {
                    request.setUri(SLASHES.matcher(request.uri()).replaceFirst("/"));
                }
                List<String> accepted = request.headers().getAll(HttpHeaderNames.ACCEPT);
                if (accepted.stream().anyMatch(it -> it.contains(RANGE))) {
                    List<String> known = accepted.stream()
                            .map(it -> it.replace(RANGE, EVERYTHING))
                            .toList();
                    request.headers().set(HttpHeaderNames.ACCEPT, known);
                }
            }
            context.fireChannelRead(message);
        }
    }

    /**
     * Tells browsers and caches to do nothing with an answer but show it to whoever asked, unless its controller says otherwise. Here and not in
     * a filter, as what is no valid request is answered before any filter sees it.
     */
    private static final class PromisedHeaders extends ChannelOutboundHandlerAdapter {

        private static final Map<String, String> HEADERS = Map.of(
                "X-Content-Type-Options", "nosniff",
                "Referrer-Policy", "no-referrer",
                "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
                "Cache-Control", "no-store");

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            // "100 Continue" is no answer yet, and one object for everybody.
            if (message instanceof HttpResponse answer
                    && answer.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                HEADERS.forEach((name, value) -> {
                    if (!answer.headers().contains(name)) {
                        answer.headers().set(name, value);
                    }
                });
            }
            context.write(message, written);
        }
    }

    /**
     * Gives no chunks to whoever asks in HTTP/1.0, which nginx does by default: it knows none, and takes their lengths for content. An answer of
     * unknown length ends with the connection, which the server closes.
     */
    private static final class OldClients extends ChannelOutboundHandlerAdapter {

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            // The server answers in the version in which it was asked.
            if (message instanceof HttpResponse answer
                    && answer.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
                HttpUtil.setTransferEncodingChunked(answer, false);
            }
            context.write(message, written);
        }
    }
}
