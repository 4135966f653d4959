package dev.warren.edge.wire;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Map;

/** Corrects what Micronaut's server misreads in a request or gets wrong in a response. */
@Singleton
final class HttpCorrections extends PipelineCustomizer {

    /** A filter cannot add these, because the server refuses a malformed request before any filter runs. */
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "X-Content-Type-Options", "nosniff",
            "Referrer-Policy", "no-referrer",
            "Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'",
            "Cache-Control", "no-store");

    @Override
    protected void customize(ChannelPipeline pipeline) {
        // Without TLS, the codec has no name, because the connection may still switch to HTTP/2.
        ChannelHandlerContext codec = pipeline.context(HttpServerCodec.class);
        if (codec == null) {
            codec = pipeline.context(Http2StreamFrameToHttpObjectCodec.class);
        }
        if (codec != null) {
            pipeline.addAfter(codec.name(), null, new LingeringClose());
            pipeline.addAfter(codec.name(), null, new Handler());
        }
    }

    private static final class Handler extends ChannelDuplexHandler {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request) {
                // As a URI, //a/orders has the host a and the path /orders, which a proxy's rules would not expect.
                if (request.uri().startsWith("//")) {
                    request.setUri(request.uri().replaceFirst("/+", "/"));
                }
                // The server knows no media range other than */*.
                String accepted = String.join(",", request.headers().getAll(HttpHeaderNames.ACCEPT));
                if (accepted.contains("application/*")) {
                    request.headers().set(HttpHeaderNames.ACCEPT, accepted.replace("application/*", "*/*"));
                }
            }
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
            // The server shares one object for all responses 100 Continue.
            if (message instanceof HttpResponse response
                    && response.status().codeClass() != HttpStatusClass.INFORMATIONAL) {
                SECURITY_HEADERS.forEach((name, value) -> {
                    if (!response.headers().contains(name)) {
                        response.headers().set(name, value);
                    }
                });
                // HTTP/1.0, the default of older nginx, has no chunks. The body ends with the connection instead.
                if (response.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
                    HttpUtil.setTransferEncodingChunked(response, false);
                }
            }
            context.write(message, written);
        }

        /** The server would report a connection that the client has reset as its own failure, with status 500. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            if (thrown instanceof IOException) {
                context.close();
            } else {
                context.fireExceptionCaught(thrown);
            }
        }
    }
}
