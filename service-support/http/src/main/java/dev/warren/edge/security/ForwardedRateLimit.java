package dev.warren.edge.security;

import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.security.token.bearer.BearerTokenReader;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import reactor.core.publisher.Mono;

/**
 * Applies {@code edge.rate-limit} to a request that the gateway forwards to a service with no such limit. A token that
 * is not valid here is not refused, because the service may accept it; its sender is counted by address.
 */
@Singleton
@Requires(beans = SecuritySettings.class)
public final class ForwardedRateLimit {

    private final BearerTokenReader reader;
    private final BearerTokens tokens;
    private final RateLimiter limiter;

    ForwardedRateLimit(BearerTokenReader reader, BearerTokens tokens, RateLimiter limiter) {
        this.reader = reader;
        this.tokens = tokens;
        this.limiter = limiter;
    }

    /** Counts the request. Does not block; fails with a 429 {@link ProblemException} if the limit is exceeded. */
    public CompletionStage<?> count(HttpRequest<?> request) {
        return Mono.justOrEmpty(reader.findToken(request))
                .flatMap(token -> Mono.from(tokens.validateToken(token, request)))
                .map(token -> Optional.of(Caller.of(token)))
                .onErrorComplete(it -> it instanceof ProblemException || it.getCause() instanceof ProblemException)
                .defaultIfEmpty(Optional.empty())
                .doOnNext(caller -> {
                    if (limiter.count(request, caller) != null) {
                        throw new ProblemException(
                                HttpStatus.TOO_MANY_REQUESTS,
                                "TOO_MANY_REQUESTS",
                                "The rate limit is exceeded. Try again in a second");
                    }
                })
                .toFuture();
    }
}
