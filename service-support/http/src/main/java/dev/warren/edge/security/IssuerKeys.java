package dev.warren.edge.security;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import dev.warren.internal.connections.Failures;
import io.github.bucket4j.Bucket;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URL;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of the token issuer. They are fetched every five minutes and when a token names an unknown key, and
 * stay valid until a fetch succeeds. Blocks only for unknown keys. Thread-safe.
 *
 * <p>The caches of Nimbus do not fit. Its outage tolerance hides an outage from tokens with unknown keys, and its rate
 * limit allows so few fetches that one forged token could have a new key refused.
 */
@Singleton
@Requires(beans = SecuritySettings.class)
@Requires(property = "edge.security.jwks-url")
// The variable may be set but empty.
@Requires(property = "edge.security.jwks-url", notEquals = "")
final class IssuerKeys implements JWKSource<SecurityContext> {

    private static final Logger log = LoggerFactory.getLogger(IssuerKeys.class);

    /** Shorter than a gateway's timeout, so that forged tokens cannot make this instance look dead. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(5);
    private static final int CONNECT_MILLIS = 2_000;

    /** Longer than a request waits, so that a slow issuer's response serves the next request. */
    private static final int READ_MILLIS = 5_000;

    private static final JWKSelector SIGNING_KEYS = new JWKSelector(new JWKMatcher.Builder()
            .keyTypes(KeyType.RSA, KeyType.EC)
            .keyUses(KeyUse.SIGNATURE, null)
            .build());

    /**
     * @param fetchedAt null if no fetch has succeeded yet
     * @param failure why the latest fetch failed; null if it succeeded
     */
    record State(
            JWKSet keys,
            @Nullable Instant fetchedAt,
            @Nullable String failure) {}

    /**
     * Keeps forged tokens from flooding the issuer. They can still use up these fetches, and so delay the acceptance of
     * a new key. It uses nanoTime, because the clock can be set back.
     */
    private final Bucket fetches = Bucket.builder()
            .addLimit(limit -> limit.capacity(5).refillGreedy(1, Duration.ofSeconds(2)))
            .withNanosecondPrecision()
            .build();

    private final URL url;
    private final Clock clock;
    private final ExecutorService blocking;
    private volatile State state = new State(new JWKSet(), null, null);
    private Future<?> latestFetch = CompletableFuture.completedFuture(null);

    IssuerKeys(
            @Property(name = "edge.security.jwks-url") URL url,
            Clock clock,
            @Named(TaskExecutors.BLOCKING) ExecutorService blocking) {
        this.url = url;
        this.clock = clock;
        this.blocking = blocking;
    }

    /**
     * @return empty if the issuer has no such key
     * @throws KeySourceException if the key is unknown and the issuer is unavailable
     */
    @Override
    public List<JWK> get(JWKSelector wanted, SecurityContext context) throws KeySourceException {
        State before = state;
        List<JWK> found = wanted.select(before.keys());
        if (!found.isEmpty()) {
            return found;
        }
        boolean isComplete = refresh(before);
        State after = state;
        found = wanted.select(after.keys());
        if (found.isEmpty() && (!isComplete || after.failure() != null)) {
            throw new KeySourceException("The token issuer is unavailable");
        }
        return found;
    }

    State state() {
        return state;
    }

    @Scheduled(fixedDelay = "5s")
    void refreshIfDue() {
        State now = state;
        if (now.fetchedAt() == null
                || now.failure() != null
                || Duration.between(now.fetchedAt(), clock.instant()).abs().compareTo(REFRESH_INTERVAL) >= 0) {
            blocking.execute(() -> refresh(now));
        }
    }

    /** Fetches the keys, unless that has happened since {@code outdated}. Returns false if the wait timed out. */
    boolean refresh(State outdated) {
        try {
            startFetch(outdated).get(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException e) {
            throw new IllegalStateException("The signing keys at " + url + " cannot be read", e.getCause());
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Concurrent callers share one fetch. */
    @SuppressWarnings("ReferenceEquality") // Each fetch creates a new state, which may equal the previous one.
    private synchronized Future<?> startFetch(State outdated) {
        if (latestFetch.isDone() && state == outdated && fetches.tryConsume(1)) {
            latestFetch = blocking.submit(this::fetch);
        }
        return latestFetch;
    }

    private void fetch() {
        State before = state;
        try {
            JWKSet keys = JWKSet.load(url, CONNECT_MILLIS, READ_MILLIS, JWKSourceBuilder.DEFAULT_HTTP_SIZE_LIMIT);
            // A working issuer has a signing key, so this response must not replace the known ones.
            if (SIGNING_KEYS.select(keys).isEmpty()) {
                throw new IOException(
                        "none of the %s published keys is an RSA or EC signing key".formatted(keys.size()));
            }
            state = new State(keys, clock.instant(), null);
            if (before.failure() != null) {
                log.info("The token issuer's keys can be fetched from {} again", url);
            }
        } catch (IOException | ParseException | RuntimeException e) {
            state = new State(before.keys(), before.fetchedAt(), Failures.describe(Failures.deepest(e)));
            if (before.failure() == null) {
                log.warn(
                        "ISSUER_AWAY: Cannot fetch the token issuer's keys from {} ({}). {}."
                                + " Retrying every few seconds.",
                        url,
                        state.failure(),
                        before.fetchedAt() == null
                                ? "No token can be verified, so the service is not ready"
                                : "Tokens signed with cached keys are accepted; others receive status 503");
            }
        }
    }
}
