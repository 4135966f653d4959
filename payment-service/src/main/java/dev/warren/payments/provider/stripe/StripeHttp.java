package dev.warren.payments.provider.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpContent;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import io.github.bucket4j.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;

/**
 * Sends the requests of Stripe's library, and waits for its turn instead of getting 429. Stripe allows an account 100
 * requests a second in live mode and 25 in test mode, and most endpoints 25 each. One limit of 25 for all endpoints stays
 * within each of these. Thread-safe.
 */
final class StripeHttp extends HttpClient {

    /** The library's own client searches the class path for this value on every request. */
    private static final String CLIENT_USER_AGENT = buildXStripeClientUserAgentString();

    static {
        // The JDK keeps five idle connections to a host, so concurrent calls would repeat their TLS handshakes.
        System.getProperties().putIfAbsent("http.maxConnections", "256");
    }

    private final Bucket turns;

    StripeHttp(int requestsPerSecond) {
        turns = Bucket.builder()
                .addLimit(it -> it.capacity(1).refillGreedy(requestsPerSecond, Duration.ofSeconds(1)))
                .build();
    }

    @Override
    public StripeResponse request(StripeRequest request) throws ApiConnectionException {
        turns.asBlocking().consumeUninterruptibly(1);
        try {
            return response(send(request));
        } catch (IOException e) {
            throw new ApiConnectionException("The request to Stripe failed", e);
        }
    }

    private static HttpURLConnection send(StripeRequest request) throws IOException {
        var call = (HttpURLConnection) request.url().openConnection();
        call.setConnectTimeout(request.options().getConnectTimeout());
        call.setReadTimeout(request.options().getReadTimeout());
        call.setUseCaches(false);
        call.setRequestMethod(request.method().name());
        request.headers().map().forEach((name, values) -> call.setRequestProperty(name, String.join(",", values)));
        call.setRequestProperty("User-Agent", buildUserAgentString(request));
        call.setRequestProperty("X-Stripe-Client-User-Agent", CLIENT_USER_AGENT);
        if (request.content() instanceof HttpContent content) {
            call.setDoOutput(true);
            call.setRequestProperty("Content-Type", content.contentType());
            try (var body = call.getOutputStream()) {
                body.write(content.byteArrayContent());
            }
        }
        return call;
    }

    private static StripeResponse response(HttpURLConnection call) throws IOException {
        int status = call.getResponseCode();
        try (InputStream body = status / 100 == 2 ? call.getInputStream() : call.getErrorStream()) {
            if (body == null) {
                throw new IOException("The response has the status %s and no body".formatted(status));
            }
            var headers = new HashMap<>(call.getHeaderFields());
            // The status line has no name.
            headers.remove(null);
            return new StripeResponse(
                    status, HttpHeaders.of(headers), new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
