package dev.warren.edge.gateway;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.ForwardedOperators;
import dev.warren.edge.security.ForwardedRateLimit;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.server.HttpServerConfiguration;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a request that needs an operator's token, or exceeds a rate or size limit, before it takes a connection. Never
 * blocks. The rate limit and the operators are null while security is disabled.
 */
@Singleton
record Admission(
        LiveInstances instances,
        @Nullable ForwardedRateLimit rateLimit,
        @Nullable ForwardedOperators operators,
        HttpServerConfiguration server) {

    /** Returns the target with the instances that the caller may reach, or fails with a {@code ProblemException}. */
    CompletionStage<Target> check(HttpRequest<?> request, Target target) {
        List<Instance> live = instances.of(target.service());
        List<Instance> eligible = live.stream().filter(target.eligible()).toList();
        boolean needsOperator = !eligible.isEmpty() && eligible.stream().noneMatch(target::isPublicAt);
        // Any other service counts its callers itself.
        boolean counts =
                needsOperator || live.stream().anyMatch(it -> it.profile().foreign());
        CompletionStage<?> counted =
                rateLimit != null && counts ? rateLimit.count(request) : CompletableFuture.completedFuture(null);
        return counted.thenCompose(done -> authorize(request, target, needsOperator))
                .thenApply(allowed -> withinLimits(request, allowed));
    }

    private CompletionStage<Target> authorize(HttpRequest<?> request, Target target, boolean needsOperator) {
        if (operators == null) {
            return CompletableFuture.completedFuture(target);
        }
        // The instances of a service may differ, and a retry may choose one that has registered since this check.
        return needsOperator
                ? operators.require(request, target.service()).thenApply(operator -> target)
                : CompletableFuture.completedFuture(target.onlyPublic());
    }

    private Target withinLimits(HttpRequest<?> request, Target target) {
        if (!target.rule().tryAcquire()) {
            throw new ProblemException(
                    HttpStatus.TOO_MANY_REQUESTS,
                    "TOO_MANY_REQUESTS",
                    "The rate limit of this route is exceeded. Try again in a second");
        }
        // The request of a tunnel has no length here; the tunnel applies its rule's limit.
        if (request.getContentLength() > server.getMaxRequestSize()) {
            throw GatewayProblems.tooLarge(server.getMaxRequestSize());
        }
        return target;
    }
}
