package dev.warren.internal.amqp;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.SocketConfigurator;
import com.rabbitmq.client.SocketConfigurators;
import com.rabbitmq.client.impl.ClientVersion;
import java.io.IOException;
import java.net.Socket;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Verifies the broker's certificate and host name with any supported amqp-client. Newer clients do both by default.
 * Older ones trust every certificate for an {@code amqps} URI, and check the host name only on request.
 */
public final class Tls {

    /** The release that made verification the default added this method as the way to turn it off. */
    private static final boolean CLIENT_VERIFIES = Stream.of(ConnectionFactory.class.getMethods())
            .anyMatch(it -> it.getName().equals("useTlsWithNoVerification"));

    /** Marks a factory, and its clones, as one whose TLS settings are not an older client's defaults. */
    private record Configured(SocketConfigurator sockets) implements SocketConfigurator {

        @Override
        public void configure(Socket socket) throws IOException {
            sockets.configure(socket);
        }
    }

    private Tls() {}

    /** Like {@link ConnectionFactory#setUri(String)}, but {@code amqps} always verifies with the JVM's trust store. */
    public static void setUri(ConnectionFactory factory, String uri)
            throws URISyntaxException, GeneralSecurityException {
        if (!CLIENT_VERIFIES && uri.regionMatches(true, 0, "amqps:", 0, "amqps:".length())) {
            var context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            factory.useSslProtocol(context);
            markConfigured(factory, true);
        }
        factory.setUri(uri);
    }

    /**
     * Declares that the application has chosen which certificates the factory trusts.
     *
     * @param verifyHostname whether to add the check of the host name
     */
    public static void markConfigured(ConnectionFactory factory, boolean verifyHostname) {
        if (!CLIENT_VERIFIES && factory.isSSL()) {
            var sockets = factory.getSocketConfigurator();
            factory.setSocketConfigurator(new Configured(
                    verifyHostname ? sockets.andThen(SocketConfigurators.enableHostnameVerification()) : sockets));
        }
    }

    /**
     * Refuses a factory that may trust every certificate by default. An SSL context does not reveal what it trusts.
     *
     * @throws IllegalStateException {@code UNVERIFIED_TLS}
     */
    public static void requireVerification(ConnectionFactory factory) {
        if (!CLIENT_VERIFIES && factory.isSSL() && !(factory.getSocketConfigurator() instanceof Configured)) {
            throw new IllegalStateException(("UNVERIFIED_TLS: com.rabbitmq:amqp-client %s trusts every certificate by"
                            + " default, so Warren does not use this ConnectionFactory. Use version 5.37.0 or newer,"
                            + " or pass an amqps:// URI to WarrenBuilder.broker(String)")
                    .formatted(ClientVersion.VERSION));
        }
    }
}
