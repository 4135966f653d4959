package dev.warren.extras.webhooks;

import dev.warren.internal.support.UntrustedPeerException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends signed webhooks to one URL. It does not store or retry them; the caller does.
 *
 * <p>If an unavailable receiver returns {@code Retry-After}, no requests are sent for that time, up to one hour. After
 * status 410, this object sends no more requests. Redirects are not followed. Bodies and the URL's path, which may
 * contain a token, are never logged. Thread-safe.
 *
 * @since 0.1.0
 */
public final class WebhookEndpoint implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(WebhookEndpoint.class);
    private static final Duration LONGEST_REST = Duration.ofHours(1);

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();
    private final URI url;
    private final Signer signer;
    private final Duration timeout;
    private final Clock clock;

    private volatile Instant restsUntil = Instant.MIN;
    private volatile Optional<String> problem = Optional.empty();

    /**
     * Creates an endpoint without connecting to it.
     *
     * @param timeout the limit for one whole attempt, from connecting to the end of the response
     */
    public WebhookEndpoint(URI url, Signer signer, Duration timeout, Clock clock) {
        this.url = url;
        this.signer = signer;
        this.timeout = timeout;
        this.clock = clock;
    }

    /**
     * Makes one delivery attempt, blocking up to the timeout. Network and HTTP failures are returned as a
     * {@link Delivery}, which indicates whether to retry. An attempt that timed out may still have reached the
     * receiver. While requests are suspended by {@code Retry-After} or status 410, returns {@link Delivery#UNAVAILABLE}
     * immediately.
     *
     * @param id the webhook ID, which must not contain a period. Use the same ID in every attempt, because the receiver
     *     detects duplicates by it.
     * @param json the request body
     */
    public Delivery send(String id, String json) {
        return attempt(id, json).delivery();
    }

    /**
     * The result of {@link #attempt}.
     *
     * @param isServerError whether the receiver answered this request with a 5xx status, which the body may have caused
     */
    public record Attempt(Delivery delivery, boolean isServerError) {}

    /** Like {@link #send}, for a caller that counts outages. */
    public Attempt attempt(String id, String json) {
        if (rests()) {
            return new Attempt(Delivery.UNAVAILABLE, false);
        }
        var head = new AtomicReference<ResponseInfo>();
        var call = client.sendAsync(request(id, json), answer -> {
            head.set(answer);
            return BodySubscribers.discarding();
        });
        try {
            call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            if (head.get() == null) {
                found(Optional.of(silence(e)), Instant.MIN);
            }
        } finally {
            call.cancel(true);
        }
        // The status counts, whatever became of the body.
        ResponseInfo answer = head.get();
        return answer == null
                ? new Attempt(Delivery.UNAVAILABLE, false)
                : new Attempt(answered(id, answer), answer.statusCode() >= 500);
    }

    /** Returns why the receiver is not accepting webhooks, as of the last attempt, or empty if no problem is known. */
    public Optional<String> unavailableReason() {
        return problem;
    }

    private boolean rests() {
        return clock.instant().isBefore(restsUntil);
    }

    private HttpRequest request(String id, String json) {
        long now = clock.instant().getEpochSecond();
        return HttpRequest.newBuilder(url)
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .header("webhook-id", id)
                .header("webhook-timestamp", Long.toString(now))
                .header("webhook-signature", signer.sign(id, now, json))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build();
    }

    private Delivery answered(String id, ResponseInfo answer) {
        int status = answer.statusCode();
        var delivery = Delivery.of(status);
        switch (delivery) {
            case ACCEPTED, REFUSED -> found(Optional.empty(), Instant.MIN);
            case OBJECTED -> found(Optional.of(complaint(status)), Instant.MIN);
            case UNAVAILABLE -> found(Optional.of(complaint(status)), status == 410 ? Instant.MAX : retryAfter(answer));
        }
        if (delivery == Delivery.REFUSED || delivery == Delivery.OBJECTED) {
            log.warn("Webhook {} was rejected: {} returned status {}", id, this, status);
        }
        return delivery;
    }

    private Instant retryAfter(ResponseInfo answer) {
        String asked = answer.headers().firstValue("Retry-After").orElse("");
        Instant now = clock.instant();
        try {
            Instant until = asked.matches("\\d{1,12}")
                    ? now.plusSeconds(Long.parseLong(asked))
                    : DateTimeFormatter.RFC_1123_DATE_TIME.parse(asked, Instant::from);
            return Collections.min(List.of(until, now.plus(LONGEST_REST)));
        } catch (DateTimeException e) {
            return Instant.MIN;
        }
    }

    private String complaint(int status) {
        String answer = this + " returned status " + status;
        if (status == 410) {
            return "WEBHOOK_GONE: " + answer
                    + ", so no more webhooks are sent to it. Restart the service with a URL that accepts webhooks";
        }
        return status >= 500 || status == 408 || status == 429
                ? "WEBHOOK_UNAVAILABLE: " + answer + "; delivery will be retried"
                : "WEBHOOK_REJECTED: " + answer
                        + ". Check the URL, the secret, and the clocks of the sender and the receiver";
    }

    private String silence(Exception failure) {
        return UntrustedPeerException.of(toString(), failure)
                .map(Throwable::getMessage)
                .orElseGet(() -> "WEBHOOK_UNAVAILABLE: %s did not respond (%s); delivery will be retried"
                        .formatted(
                                this,
                                Objects.requireNonNullElse(failure.getCause(), failure)
                                        .getClass()
                                        .getSimpleName()));
    }

    /** Logs each change once. A call that was under way when a rest began does not end it. */
    private synchronized void found(Optional<String> now, Instant restUntil) {
        if (rests() && restUntil.isBefore(restsUntil)) {
            return;
        }
        if (!now.equals(problem)) {
            now.ifPresentOrElse(log::warn, () -> log.info("Delivery has resumed: {} is available again", this));
        }
        problem = now;
        restsUntil = restUntil;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    @Override
    public String toString() {
        return "the webhook receiver at " + url.getHost();
    }
}
