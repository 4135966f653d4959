package dev.warren.edge.security;

import dev.warren.edge.problem.ProblemException;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.security.token.bearer.BearerTokenReader;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;
import reactor.core.publisher.Mono;

/** Requires an operator's token for a request that the gateway forwards to a service that checks no tokens. */
@Singleton
@Requires(beans = SecuritySettings.class)
public final class ForwardedOperators {

    private static final String REFUSAL = "Only an operator may call %s by this path, because the service has not"
            + " declared that it checks tokens. Send an operator's token, or let the service verify tokens and"
            + " declare checksTokens";

    private final BearerTokenReader reader;
    private final BearerTokens tokens;

    ForwardedOperators(BearerTokenReader reader, BearerTokens tokens) {
        this.reader = reader;
        this.tokens = tokens;
    }

    /** Does not block. Fails with a {@link ProblemException} unless the request has an operator's valid token. */
    public CompletionStage<?> require(HttpRequest<?> request, String service) {
        return Mono.justOrEmpty(reader.findToken(request))
                .switchIfEmpty(refusal(HttpStatus.UNAUTHORIZED, "TOKEN_MISSING", service))
                .flatMap(token -> Mono.from(tokens.validateToken(token, request)))
                .filter(caller -> caller.getRoles().contains(Roles.OPERATOR))
                .switchIfEmpty(refusal(HttpStatus.FORBIDDEN, "FORBIDDEN", service))
                .toFuture();
    }

    private static <T> Mono<T> refusal(HttpStatus status, String code, String service) {
        return Mono.error(() -> new ProblemException(status, code, REFUSAL.formatted(service)));
    }
}
