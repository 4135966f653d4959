package dev.warren.edge.gateway;

import dev.warren.messaging.registry.Instance;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.GenericFutureListener;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;

/** Opens and closes the connections of tunnels, which are outside the client's pool. */
final class TunnelConnections {

    /** In bytes, as for the gateway's HTTP client. */
    private static final int MAX_RESPONSE_HEADERS = 16_384;

    private static final int CONNECT_MILLIS = 1_000;
    private static final int LINGER_SECONDS = 30;

    private TunnelConnections() {}

    /** Calls the listener on the caller's event loop, after the TLS handshake if there is one. */
    static void connect(
            Channel caller, Instance to, URI uri, ChannelHandler reader, GenericFutureListener<Future<Object>> done) {
        // With HTTP/2 a caller is one stream of a connection.
        Channel socket = caller instanceof SocketChannel ? caller : caller.parent();
        ChannelFuture connecting = new Bootstrap()
                .group(caller.eventLoop())
                .channel(socket.getClass())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) throws NoSuchAlgorithmException {
                        if (uri.getScheme().equals("https")) {
                            channel.pipeline().addLast(tlsHandler(to));
                        }
                        channel.pipeline().addLast(codec(), reader);
                    }
                })
                .connect(to.address(), to.port());
        connecting.addListener(connected -> {
            SslHandler tls = connecting.channel().pipeline().get(SslHandler.class);
            Future<?> last = connected.isSuccess() && tls != null ? tls.handshakeFuture() : connected;
            last.addListener(done);
        });
    }

    private static HttpClientCodec codec() {
        return new HttpClientCodec(new HttpDecoderConfig().setMaxHeaderSize(MAX_RESPONSE_HEADERS), false, false);
    }

    private static SslHandler tlsHandler(Instance to) throws NoSuchAlgorithmException {
        var engine = SSLContext.getDefault().createSSLEngine(to.address(), to.port());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setServerNames(List.of(new SNIHostName(to.service())));
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }

    /** Closes the channel when its pending data is written, or after a timeout if the peer reads nothing. */
    static void closeAfterFlush(Channel channel) {
        var timeout = channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> timeout.cancel(false));
        channel.writeAndFlush(
                        channel instanceof SocketChannel
                                ? Unpooled.EMPTY_BUFFER
                                : new DefaultHttpContent(Unpooled.EMPTY_BUFFER))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
