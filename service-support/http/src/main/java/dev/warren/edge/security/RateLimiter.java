package dev.warren.edge.security;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.warren.edge.proxies.Proxies;
import dev.warren.edge.settings.Live;
import dev.warren.edge.settings.LiveSettings;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.management.endpoint.health.HealthEndpoint;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.RouteMatch;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests to this instance: those of customers by name, and those without a valid token by address. The
 * parts of a page are counted separately. Health checks are not counted, because a monitor may share its address with
 * any caller. Remembers the 20,000 busiest callers, and never blocks.
 */
@Singleton
@Requires(beans = SecuritySettings.class)
final class RateLimiter {

    private static final int MOST_KEPT = 20_000;

    /** On a request that was counted before it was refused. */
    private static final String COUNTED = "warren.counted";

    /** Loading a page takes about 50 requests, and signing out and in again loads it twice within seconds. */
    private static final int PAGE_FACTOR = 10;

    private final Callers callers;
    private final Proxies proxies;
    private final Supplier<RateLimitSettings> limits;
    private final LoadingCache<Key, Bucket> buckets;

    /** Contains the limit, so that a changed limit starts new buckets. */
    private record Key(String who, boolean isForPage, RateLimitSettings limit) {
        int factor() {
            return isForPage ? PAGE_FACTOR : 1;
        }
    }

    private record NanoTime(LongSupplier source) implements TimeMeter {

        @Override
        public long currentTimeNanos() {
            return source.getAsLong();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }

    /** @param nanoTime replaces {@link System#nanoTime()} in tests */
    RateLimiter(
            Callers callers,
            Proxies proxies,
            RateLimitSettings settings,
            LiveSettings live,
            @Named("rate-limit-time") @Nullable LongSupplier nanoTime) {
        // Not the wall clock, which would block all requests for as long as it is set back.
        var time = new NanoTime(nanoTime == null ? System::nanoTime : nanoTime);
        this.callers = callers;
        this.proxies = proxies;
        this.limits = live.follow(settings);
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MOST_KEPT)
                .ticker(time::currentTimeNanos)
                // By then it is full again, as a new one is.
                .expireAfter(Expiry.<Key, Bucket>accessing((it, bucket) ->
                        Duration.ofSeconds(1 + it.limit().burst() / it.limit().perSecond())))
                .build(it -> Bucket.builder()
                        .addLimit(limit -> limit.capacity(
                                        (long) it.factor() * it.limit().burst())
                                .refillGreedy((long) it.factor() * it.limit().perSecond(), Duration.ofSeconds(1)))
                        .withCustomTimePrecision(time)
                        .build());
    }

    /** @return null if the request is within the limit, otherwise the 429 response */
    @Nullable
    MutableHttpResponse<?> count(HttpRequest<?> request) {
        return count(request, callers.of(request));
    }

    @Nullable
    MutableHttpResponse<?> count(HttpRequest<?> request, Optional<Caller> caller) {
        boolean isOperator = caller.isPresent() && caller.get().only().isEmpty();
        Optional<RouteMatch<?>> route = RouteAttributes.getRouteMatch(request);
        if (isOperator
                || route.filter(RateLimiter::isHealth).isPresent()
                || request.getAttribute(COUNTED).isPresent()) {
            return null;
        }
        request.setAttribute(COUNTED, true);
        boolean isPartOfPage = route.filter(it -> it.getAnnotationMetadata().hasAnnotation(PartsOfPage.class))
                .isPresent();
        String who = caller.map(Caller::name)
                .orElseGet(() -> proxies.original(request).address());
        ConsumptionProbe taken =
                buckets.get(new Key(who, isPartOfPage, limits.get())).tryConsumeAndReturnRemaining(1);
        return taken.isConsumed() ? null : comeBackIn(taken.getNanosToWaitForRefill());
    }

    private static boolean isHealth(RouteMatch<?> route) {
        return route instanceof MethodBasedRouteMatch<?, ?> operation
                && HealthEndpoint.class.isAssignableFrom(operation.getDeclaringType());
    }

    private static MutableHttpResponse<?> comeBackIn(long nanos) {
        return HttpResponse.status(HttpStatus.TOO_MANY_REQUESTS)
                .header(HttpHeaders.RETRY_AFTER, String.valueOf(1 + TimeUnit.NANOSECONDS.toSeconds(nanos)));
    }

    /**
     * The rate limit for each caller on each instance, under {@code edge.rate-limit}. It applies when security is
     * enabled. Operators, support staff, listeners, readers and warehouses are exempt. Refused requests count too. The
     * files of the live page have separate limits, which are ten times as high.
     *
     * @param perSecond The sustained number of requests per second, 1 to 100,000.
     * @param burst The maximum number of requests in a burst, 1 to 100,000.
     */
    @Live
    @ConfigurationProperties("edge.rate-limit")
    record RateLimitSettings(
            @Bindable(defaultValue = "50") int perSecond,
            @Bindable(defaultValue = "100") int burst) {

        private static final int MOST = 100_000;

        RateLimitSettings {
            check("per-second", perSecond);
            check("burst", burst);
        }

        private static void check(String name, int value) {
            if (value < 1 || value > MOST) {
                throw new ConfigurationException(
                        "RATE_LIMIT: edge.rate-limit.%s must be 1..%s but was %s".formatted(name, MOST, value));
            }
        }
    }

    /** Counts the requests that security has admitted. */
    @ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
    @Requires(beans = SecuritySettings.class)
    static final class RateLimit implements Ordered {

        private final RateLimiter limiter;

        RateLimit(RateLimiter limiter) {
            this.limiter = limiter;
        }

        @RequestFilter
        @Nullable
        HttpResponse<?> limit(HttpRequest<?> request) {
            return limiter.count(request);
        }

        @Override
        public int getOrder() {
            return ServerFilterPhase.SECURITY.after();
        }
    }

    /** Counts the requests that security has refused, and replaces their 401 or 403 with 429 above the limit. */
    @ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
    @Requires(beans = SecuritySettings.class)
    static final class RefusalLimit implements Ordered {

        private static final Set<Integer> REFUSALS =
                Set.of(HttpStatus.UNAUTHORIZED.getCode(), HttpStatus.FORBIDDEN.getCode());

        private final RateLimiter limiter;

        RefusalLimit(RateLimiter limiter) {
            this.limiter = limiter;
        }

        @ResponseFilter
        MutableHttpResponse<?> limit(HttpRequest<?> request, MutableHttpResponse<?> response) {
            if (!REFUSALS.contains(response.code())) {
                return response;
            }
            MutableHttpResponse<?> refused = limiter.count(request);
            if (refused == null) {
                return response;
            }
            // RFC 9110, 11.6.1: the challenge tells the caller that a token would change the response.
            return response.code() == HttpStatus.UNAUTHORIZED.getCode()
                    ? refused.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
                    : refused;
        }

        /** Outside the security filter, and inside the filter that adds a body to a bare status. */
        @Override
        public int getOrder() {
            return ServerFilterPhase.SECURITY.before() + 1;
        }
    }
}
