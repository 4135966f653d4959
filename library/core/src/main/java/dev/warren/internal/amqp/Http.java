package dev.warren.internal.amqp;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.support.UntrustedPeerException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends GET requests. It does not use {@code HttpClient}, which accepts neither a host name with an underscore nor the
 * socket factory that holds the trust store and the certificate of the broker's connections. Thread-safe.
 */
final class Http {
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MOST_REDIRECTS = 3;

    /** Keeps the JVM's default authenticator from answering a 401 with the login of another system. */
    private static final Authenticator NO_AUTHENTICATOR = new Authenticator() {};

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Response(int status, byte[] body, @Nullable String location) {}

    private final ConnectionFactory broker;
    private final List<SSLSocketFactory> tls = new ArrayList<>();

    Http(ConnectionFactory broker) {
        this.broker = broker;
    }

    /** Has no deadline; on a virtual thread, an interrupt ends it. No exception has a secret or a cause. */
    Response get(URI uri, String authorization) throws IOException {
        URL url = uri.toURL();
        for (int redirects = 0; ; redirects++) {
            Response response = send(url, authorization);
            String location = response.location();
            if (location == null || !REDIRECTS.contains(response.status())) {
                return response;
            }
            URL target = resolve(url, location);
            // The login must reach no other host, and must not lose its encryption.
            boolean isSafe = target.getHost().equalsIgnoreCase(url.getHost())
                    && (isHttps(target) || target.getProtocol().equals(url.getProtocol()));
            if (!isSafe || redirects == MOST_REDIRECTS) {
                throw new IOException("the management API at %s redirects to %s. Set %s to the API's own address"
                        .formatted(origin(url), origin(target), ManagementAddress.SETTING));
            }
            url = target;
        }
    }

    private static URL resolve(URL url, String location) throws IOException {
        try {
            return url.toURI().resolve(new URI(location)).toURL();
        } catch (URISyntaxException | IOException | IllegalArgumentException e) {
            throw new IOException("the management API at %s redirects to an invalid address. Check %s"
                    .formatted(origin(url), ManagementAddress.SETTING));
        }
    }

    private Response send(URL url, String authorization) throws IOException {
        var reasons = new LinkedHashSet<String>();
        List<SSLSocketFactory> factories = isHttps(url) ? tls() : List.of();
        int tried = 0;
        do {
            try {
                var connection = (HttpURLConnection) url.openConnection();
                if (connection instanceof HttpsURLConnection secure) {
                    secure.setSSLSocketFactory(factories.get(tried));
                }
                return exchange(connection, authorization);
            } catch (IOException e) {
                String peer = "the management API at " + origin(url);
                reasons.add(UntrustedPeerException.of(peer, e)
                        .map(Failures::describe)
                        .orElseGet(() -> "%s is unavailable (%s). Check %s"
                                .formatted(peer, Failures.describe(e), ManagementAddress.SETTING)));
            }
        } while (++tried < factories.size());
        throw new IOException(String.join("; ", reasons));
    }

    /** The API may have the broker's own certificate, or be behind a proxy that has a public one. */
    private synchronized List<SSLSocketFactory> tls() {
        if (tls.isEmpty()) {
            tls.add((SSLSocketFactory) SSLSocketFactory.getDefault());
            if (broker.getSocketFactory() instanceof SSLSocketFactory ofBroker) {
                tls.add(ofBroker);
            }
        }
        return List.copyOf(tls);
    }

    private static Response exchange(HttpURLConnection connection, String authorization) throws IOException {
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setAuthenticator(NO_AUTHENTICATOR);
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("Authorization", authorization);
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(
                    status, body == null ? new byte[0] : body.readAllBytes(), connection.getHeaderField("Location"));
        }
    }

    private static boolean isHttps(URL url) {
        return url.getProtocol().equals("https");
    }

    private static String origin(URL url) {
        return "%s://%s:%s"
                .formatted(url.getProtocol(), url.getHost(), url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
    }
}
