package dev.warren.edge.gateway;

import static io.netty.handler.codec.http.HttpHeaderNames.CONNECTION;
import static io.netty.handler.codec.http.HttpHeaderNames.UPGRADE;
import static io.netty.handler.codec.http.HttpHeaderValues.WEBSOCKET;

import dev.warren.messaging.registry.Instance;
import io.micronaut.http.MutableHttpRequest;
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
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;

/** Connections to owners outside of the client's pool. */
final class Dialling {

    /** Headers that go with a body that is passed on as it is. */
    static final List<String> OF_THE_BODY =
            List.of("Content-Length", "Transfer-Encoding", "Content-Encoding", "Expect");

    private static final int CONNECT_MILLIS = 1_000;
    private static final int LINGER_SECONDS = 30;

    private Dialling() {}

    /** @return succeeds once it is open and, with TLS, the owner has proved its name; on the caller's event loop */
    static Future<Void> connect(Channel caller, Instance to, URI uri, ChannelHandler reader) {
        Promise<Void> open = caller.eventLoop().newPromise();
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
                            channel.pipeline().addLast(encrypting(to));
                        }
                        channel.pipeline().addLast(new HttpClientCodec(), reader);
                    }
                })
                .connect(to.address(), to.port());
        connecting.addListener(connected -> {
            SslHandler tls = connecting.channel().pipeline().get(SslHandler.class);
            Future<?> last = connected.isSuccess() && tls != null ? tls.handshakeFuture() : connected;
            last.addListener(done -> {
                if (done.isSuccess()) {
                    open.setSuccess(null);
                } else {
                    open.setFailure(done.cause());
                }
            });
        });
        return open;
    }

    private static SslHandler encrypting(Instance to) throws NoSuchAlgorithmException {
        var engine = SSLContext.getDefault().createSSLEngine(to.address(), to.port());
        engine.setUseClientMode(true);
        var parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setServerNames(List.of(new SNIHostName(to.service())));
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }

    /** The headers of the copy, with those of the original that announce what follows. */
    static HttpRequest head(HttpRequest original, MutableHttpRequest<?> copy, String path, boolean isSocket) {
        var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, original.method(), path);
        var headers = head.headers();
        copy.getHeaders().forEachValue(headers::add);
        OF_THE_BODY.forEach(name -> headers.set(name, original.headers().getAll(name)));
        headers.set("Host", copy.getUri().getRawAuthority());
        if (isSocket) {
            headers.set(CONNECTION, UPGRADE).set(UPGRADE, WEBSOCKET);
        }
        return head;
    }

    /** Once what is on its way has been taken, if it ever is. */
    static void hangUp(Channel channel) {
        var latest = channel.eventLoop().schedule(() -> channel.close(), LINGER_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> latest.cancel(false));
        channel.writeAndFlush(
                        channel instanceof SocketChannel
                                ? Unpooled.EMPTY_BUFFER
                                : new DefaultHttpContent(Unpooled.EMPTY_BUFFER))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
