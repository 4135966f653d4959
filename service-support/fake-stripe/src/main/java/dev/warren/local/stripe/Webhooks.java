package dev.warren.local.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Delivers every event twice: at once, which may be before the answer, and seconds later, behind newer ones. Thread-safe. */
public final class Webhooks {
    /** The endpoint's. */
    public static final String SECRET = "whsec_standin";

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final Set<String> UNSUBSCRIBED = Set.of("payment_intent.created", "payment_intent.updated");

    /** No step of a delivery blocks, so handing it to a thread pool would only cost CPU time. */
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();

    private final ScheduledExecutorService timer;
    private final AtomicInteger undelivered = new AtomicInteger();
    private volatile @Nullable URI endpoint;

    Webhooks(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** @param where null for webhooks that never come */
    public void to(@Nullable URI where) {
        endpoint = where;
    }

    /** Whether no delivery is running or waiting for its retry. */
    public boolean isIdle() {
        return undelivered.get() == 0;
    }

    void send(JsonNode event) {
        if (endpoint != null && !UNSUBSCRIBED.contains(event.path("type").asText())) {
            String body = event.toString();
            send(body, Duration.ZERO);
            send(body, Duration.ofSeconds(2));
        }
    }

    private void send(String event, Duration after) {
        if (!timer.isShutdown() && after.compareTo(LONGEST_PAUSE) < 0) {
            undelivered.incrementAndGet();
            timer.schedule(
                    () -> deliver(event, after.multipliedBy(2).plusSeconds(5)),
                    after.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    private void deliver(String event, Duration pause) {
        URI where = endpoint;
        if (where == null) {
            undelivered.decrementAndGet();
            return;
        }
        var request = HttpRequest.newBuilder(where)
                .timeout(Duration.ofSeconds(10))
                .header("Content-Type", "application/json; charset=utf-8")
                .header("Stripe-Signature", signature(event, Instant.now()))
                .POST(BodyPublishers.ofString(event))
                .build();
        http.sendAsync(request, BodyHandlers.discarding()).whenComplete((answer, failure) -> {
            if (failure != null || answer.statusCode() / 100 != 2) {
                send(event, pause);
            }
            undelivered.decrementAndGet();
        });
    }

    /** The header, as it is while a secret is being replaced: the first signature is by another. */
    public static String signature(String body, Instant at) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return "t=%s,v1=%s,v1=%s"
                    .formatted(
                            at.getEpochSecond(),
                            "0".repeat(64),
                            HexFormat.of()
                                    .formatHex(mac.doFinal(
                                            (at.getEpochSecond() + "." + body).getBytes(StandardCharsets.UTF_8))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available in this JVM", e);
        }
    }
}
