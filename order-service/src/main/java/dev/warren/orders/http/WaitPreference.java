package dev.warren.orders.http;

import dev.warren.edge.discovery.LiveInstances;
import io.micronaut.context.annotation.Value;
import io.micronaut.http.HttpHeaders;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code Prefer: wait=N}. As RFC 7240 requires, a preference that is not understood is ignored. */
@Singleton
final class WaitPreference {

    private static final BigInteger MOST_SECONDS = BigInteger.valueOf(30);

    /** For the response to reach the gateway. */
    private static final Duration MARGIN = Duration.ofMillis(500);

    private static final String REMAINING_MILLIS = "X-Envoy-Expected-Rq-Timeout-Ms";
    private static final Pattern WAIT = Pattern.compile("(?i)(?:^|,)\\s*wait\\s*=\\s*(\"?)(\\d+)\\1\\s*(?:$|[,;])");

    private final LiveInstances instances;
    private final Duration tryTimeout;

    WaitPreference(LiveInstances instances, @Value("${warren.gateway.try-timeout:3s}") Duration tryTimeout) {
        this.instances = instances;
        this.tryTimeout = tryTimeout;
    }

    /** Returns how long the request may wait from now, which is zero or less if it may not. */
    Duration of(HttpHeaders headers) {
        Matcher preference = WAIT.matcher(String.join(",", headers.getAll("Prefer")));
        if (!preference.find()) {
            return Duration.ZERO;
        }
        Duration wait = Duration.ofSeconds(
                new BigInteger(preference.group(2)).min(MOST_SECONDS).longValue());
        String millis = headers.get(REMAINING_MILLIS);
        if (millis == null || !millis.matches("[0-9]{1,9}")) {
            return wait;
        }
        Duration remaining = Duration.ofMillis(Long.parseLong(millis));
        return min(wait, (mayBeRetried(headers) ? min(remaining, tryTimeout) : remaining).minus(MARGIN));
    }

    /** Warren's gateway would take this instance for failed after its try timeout, and send the request to another. */
    private boolean mayBeRetried(HttpHeaders headers) {
        return headers.contains("Idempotency-Key")
                && headers.getAll(HttpHeaders.VIA).contains("1.1 warren")
                && instances.of("order-service").size() > 1;
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
