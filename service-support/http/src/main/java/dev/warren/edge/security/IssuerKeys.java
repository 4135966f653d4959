package dev.warren.edge.security;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.source.CachingJWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetBasedJWKSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetParseException;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetSourceWithHealthStatusReporting;
import com.nimbusds.jose.jwk.source.JWKSetSourceWrapper;
import com.nimbusds.jose.jwk.source.JWKSetUnavailableException;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.jwk.source.RetryingJWKSetSource;
import com.nimbusds.jose.jwk.source.URLBasedJWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jose.util.health.HealthReport;
import dev.warren.internal.jdbc.Failures;
import io.github.bucket4j.Bucket;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.net.URL;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The public keys of the tokens' issuer. They are known until the issuer tells others, which it is asked for every five minutes and when a
 * token names an unknown one: while it is away, what is known goes on. Blocks only for unknown keys. Thread-safe.
 *
 * <p>The library's outage tolerance is no use here: it hides the outage from tokens with unknown keys, and lets known keys lapse when the
 * limit of questions is reached.
 */
@Singleton
@Requires(beans = SecuritySettings.class)
@Requires(property = "edge.security.jwks-url")
// A variable may be there and empty.
@Requires(property = "edge.security.jwks-url", notEquals = "")
final class IssuerKeys implements JWKSource<SecurityContext> {

    private static final Logger log = LoggerFactory.getLogger(IssuerKeys.class);

    /** Less than a gateway waits for an instance: strangers must not make this one look dead. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    private static final Duration ASKED_EVERY = Duration.ofMinutes(5);

    /**
     * How the issuer does.
     *
     * @param told when it last told its keys; null if it never did
     * @param trouble why it does not tell them now; null if it does
     */
    record Condition(@Nullable Instant told, @Nullable String trouble) {}

    private final URL url;
    private final Clock clock;
    private final ExecutorService blocking;
    private final JWKSetBasedJWKSource<SecurityContext> known;
    private volatile Condition condition = new Condition(null, null);

    IssuerKeys(
            @Property(name = "edge.security.jwks-url") URL url,
            Clock clock,
            @Named(TaskExecutors.BLOCKING) ExecutorService blocking) {
        this.url = url;
        this.clock = clock;
        this.blocking = blocking;
        var issuer = new RetryingJWKSetSource<>(new PublishedKeys(url), null);
        var observed = new JWKSetSourceWithHealthStatusReporting<>(issuer, this::heard);
        known = new JWKSetBasedJWKSource<>(
                new CachingJWKSetSource<>(new SparedIssuer(observed), Long.MAX_VALUE, LONGEST_WAIT.toMillis(), null));
    }

    /**
     * @return empty if the issuer has no such key
     * @throws KeySourceException if that cannot be told now, as the issuer is away
     */
    @Override
    public List<JWK> get(JWKSelector wanted, SecurityContext context) throws KeySourceException {
        List<JWK> found = cached(wanted);
        if (!found.isEmpty()) {
            return found;
        }
        try {
            return inTime(() -> known.get(wanted, context));
        } catch (RateLimitReachedException askedJustNow) {
            String trouble = condition.trouble();
            if (trouble != null) {
                throw new JWKSetUnavailableException(trouble, askedJustNow);
            }
            return List.of();
        }
    }

    /** Returns the matching keys among those already fetched. Never blocks. */
    List<JWK> cached(JWKSelector wanted) throws KeySourceException {
        return condition.told() == null ? List.of() : wanted.select(keys(JWKSetCacheRefreshEvaluator.noRefresh()));
    }

    Condition condition() {
        return condition;
    }

    @Scheduled(fixedDelay = "5s")
    void keepUp() {
        Condition now = condition;
        boolean isDue = now.told() == null
                || now.trouble() != null
                || Duration.between(now.told(), clock.instant()).abs().compareTo(ASKED_EVERY) >= 0;
        if (isDue) {
            blocking.execute(this::askAgain);
        }
    }

    /** For what was signed by a key that is not the known one of its name. Returns when the issuer has answered, or does not. */
    void askAgain() {
        try {
            inTime(() -> keys(JWKSetCacheRefreshEvaluator.forceRefresh()));
        } catch (KeySourceException away) {
            // What there is to say of the issuer was said where it was heard.
            log.debug("The issuer's keys could not be refreshed; the cached keys remain in use: {}", away.getMessage());
        }
    }

    private JWKSet keys(JWKSetCacheRefreshEvaluator evaluator) throws KeySourceException {
        return known.getJWKSetSource().getJWKSet(evaluator, clock.millis(), null);
    }

    /** What the issuer answers later than that is kept all the same, for the next one who asks. */
    private <T> T inTime(Callable<T> question) throws KeySourceException {
        try {
            return blocking.submit(question).get(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KeySourceException away) {
                throw away;
            }
            throw new IllegalStateException("The signing keys at " + url + " cannot be read", e.getCause());
        } catch (TimeoutException e) {
            throw new JWKSetUnavailableException("no response within " + LONGEST_WAIT, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JWKSetUnavailableException("the service is shutting down", e);
        }
    }

    /** Called by one thread at a time. */
    private void heard(HealthReport<?, ?> report) {
        Condition before = condition;
        if (report.getException() == null) {
            condition = new Condition(clock.instant(), null);
            if (before.trouble() != null) {
                log.info("The token issuer's keys can be fetched from {} again", url);
            }
            return;
        }
        condition = new Condition(before.told(), inWords(report.getException()));
        if (before.trouble() == null) {
            log.warn(
                    "ISSUER_AWAY: Cannot fetch the token issuer's keys from {}"
                            + " ({}). {}. Retrying every few seconds.",
                    url,
                    condition.trouble(),
                    before.told() == null
                            ? "No token can be verified, so the service is not ready"
                            : "Tokens signed with cached keys are accepted; others receive status 503");
        }
    }

    private static String inWords(Throwable thrown) {
        Throwable root = Stream.iterate(thrown, cause -> cause != null, Throwable::getCause)
                .limit(20)
                .reduce(thrown, (outer, inner) -> inner);
        return Failures.inWords(root);
    }

    /** The keys as the issuer publishes them, fetched anew each time. Blocks for some seconds at most. */
    private static final class PublishedKeys extends URLBasedJWKSetSource<SecurityContext> {

        /** Longer than a request waits: an issuer that is slow is not away, and what it says late is there for the next one. */
        private static final int CONNECT_MILLIS = 2_000;

        private static final int READ_MILLIS = 5_000;

        private static final JWKSelector SIGN_TOKENS = new JWKSelector(new JWKMatcher.Builder()
                .keyTypes(KeyType.RSA, KeyType.EC)
                .keyUses(KeyUse.SIGNATURE, null)
                .build());

        PublishedKeys(URL url) {
            super(
                    url,
                    new DefaultResourceRetriever(
                            CONNECT_MILLIS, READ_MILLIS, JWKSourceBuilder.DEFAULT_HTTP_SIZE_LIMIT));
        }

        /** @throws JWKSetParseException also if there is no key: an issuer that signs has one, and ours would be forgotten for nothing */
        @Override
        public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long now, SecurityContext context)
                throws KeySourceException {
            JWKSet keys = super.getJWKSet(evaluator, now, context);
            if (SIGN_TOKENS.select(keys).isEmpty()) {
                throw new JWKSetParseException(
                        "none of the %s published keys is an RSA or EC signing key".formatted(keys.size()), null);
            }
            return keys;
        }
    }

    /**
     * Keeps strangers, whose tokens name keys that nobody knows, from having the issuer asked for each. The library's own limit allows two
     * questions in a time; then a stranger would be enough to have a new key refused.
     */
    private static final class SparedIssuer extends JWKSetSourceWrapper<SecurityContext> {

        private static final int AT_ONCE = 5;

        /** Under a flood of strangers this is how long a new key may stay unknown. */
        private static final Duration THEN_EVERY = Duration.ofSeconds(2);

        private final Bucket questions = Bucket.builder()
                .addLimit(limit -> limit.capacity(AT_ONCE).refillGreedy(1, THEN_EVERY))
                // By the machine's counter: else a clock that is set back allows nothing for as long.
                .withNanosecondPrecision()
                .build();

        SparedIssuer(JWKSetSource<SecurityContext> issuer) {
            super(issuer);
        }

        /** @throws RateLimitReachedException if the issuer was asked just now, and too often */
        @Override
        public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long now, SecurityContext context)
                throws KeySourceException {
            if (!questions.tryConsume(1)) {
                throw new RateLimitReachedException();
            }
            return getSource().getJWKSet(evaluator, now, context);
        }
    }
}
