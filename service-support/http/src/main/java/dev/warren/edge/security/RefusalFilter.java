package dev.warren.edge.security;

import dev.warren.edge.problem.Problem;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.ProblemMapper;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.security.authentication.AuthorizationException;
import java.util.Optional;
import java.util.Set;

/**
 * Adds the {@code WWW-Authenticate} challenge to a refusal, and counts it in {@code warren.edge.refused} by its code.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class RefusalFilter implements ProblemMapper, Ordered {

    private static final Set<Integer> REFUSED = Set.of(401, 403, 429);

    private final MeterRegistry meters;

    RefusalFilter(MeterRegistry meters) {
        this.meters = meters;
    }

    @Override
    public Optional<ProblemException> explain(Throwable thrown) {
        if (!(thrown instanceof AuthorizationException refused)) {
            return Optional.empty();
        }
        return Optional.of(
                refused.isForbidden()
                        ? new ProblemException(
                                HttpStatus.FORBIDDEN,
                                "FORBIDDEN",
                                "The token's role does not allow this request. Ask an operator for access")
                        : new ProblemException(
                                HttpStatus.UNAUTHORIZED,
                                "TOKEN_MISSING",
                                "This request requires a token. Send it in the header Authorization: Bearer …"));
    }

    @ResponseFilter
    void count(MutableHttpResponse<?> response) {
        // What another service has answered was counted there.
        if (!(response.body() instanceof Problem problem) || !isRefusal(problem)) {
            return;
        }
        Counter.builder("warren.edge.refused")
                .description("Requests rejected by authentication, authorization or a rate limit")
                .tag("reason", problem.code())
                .register(meters)
                .increment();
        if (problem.code().equals(TokenVerifier.ISSUER_AWAY)) {
            // RFC 9110, 11.6.1: another token would change the response, so this instance has no fault.
            response.getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
        } else if (response.code() == HttpStatus.UNAUTHORIZED.getCode()) {
            // RFC 6750, 3: no error where no token was sent.
            String challenge = problem.code().equals("TOKEN_MISSING") ? "Bearer" : "Bearer error=\"invalid_token\"";
            response.getHeaders().set(HttpHeaders.WWW_AUTHENTICATE, challenge);
        }
    }

    private static boolean isRefusal(Problem problem) {
        return REFUSED.contains(problem.status()) || problem.code().equals(TokenVerifier.ISSUER_AWAY);
    }

    /** Before the security filter, which ends what it refuses. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
