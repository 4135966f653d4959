package dev.warren.local.internal.system;

import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** HTTP/1.1 clients that follow no redirects. Thread-safe. */
public final class HttpClients {

    private record Key(boolean isTls, Duration connectTimeout) {}

    private static final Map<Key, HttpClient> SHARED = new ConcurrentHashMap<>();

    private HttpClients() {}

    /** Returns the client that all callers share for this URI's scheme and this timeout. */
    public static HttpClient of(URI target, Duration connectTimeout) {
        return SHARED.computeIfAbsent(
                new Key(isTls(target), connectTimeout),
                key -> builder(target, connectTimeout).build());
    }

    /** The client can only be used for this URI's scheme. */
    public static HttpClient.Builder builder(URI target, Duration connectTimeout) {
        var builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        return isTls(target) ? builder : builder.sslContext(withoutCertificates());
    }

    /** The default context reads all certificates of the JDK, which a short command with plain HTTP would notice. */
    private static SSLContext withoutCertificates() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JDK has no working TLS provider", e);
        }
    }

    private static boolean isTls(URI target) {
        return "https".equalsIgnoreCase(target.getScheme());
    }
}
