package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Instances;
import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.security.ForwardedRateLimit;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.server.HttpServerConfiguration;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Refuses a request that exceeds a rate or size limit, before it takes a connection. Never blocks. Thread-safe. */
@Singleton
final class Admission {

    private final Instances instances;
    private final @Nullable ForwardedRateLimit rateLimit;
    private final long maxRequestSize;

    /** @param rateLimit null while security is disabled */
    Admission(Instances instances, @Nullable ForwardedRateLimit rateLimit, HttpServerConfiguration server) {
        this.instances = instances;
        this.rateLimit = rateLimit;
        this.maxRequestSize = server.getMaxRequestSize();
    }

    /** Fails with a {@code ProblemException} of status 429 or 413. */
    CompletionStage<Void> check(HttpRequest<?> request, Target target) {
        return countForCaller(request, target).thenRun(() -> {
            if (!target.rule().letsPass()) {
                throw Answers.tooMany();
            }
            // The request of a tunnel has no length here; the tunnel applies its rule's limit.
            if (request.getContentLength() > maxRequestSize) {
                throw Answers.tooLarge(maxRequestSize);
            }
        });
    }

    /** Any other service counts its callers itself. */
    private CompletionStage<?> countForCaller(HttpRequest<?> request, Target target) {
        return rateLimit != null
                        && instances.of(target.service()).stream()
                                .anyMatch(it -> it.profile().foreign())
                ? rateLimit.count(request)
                : CompletableFuture.completedFuture(null);
    }
}
