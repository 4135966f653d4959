package dev.warren.extras.registry;

import dev.warren.edge.problem.Problem;
import io.github.bucket4j.Bucket;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused registrations, because such a service looks healthy and receives no requests. Tools parse these
 * lines, so keep their format.
 */
@ServerFilter(patterns = "/registry/*", methods = HttpMethod.PUT)
final class RefusedRegistrations implements Ordered {

    private static final Logger log = LoggerFactory.getLogger(RefusedRegistrations.class);

    /** Callers without a token must not fill the log. */
    private final Bucket lines = Bucket.builder()
            .addLimit(limit -> limit.capacity(20).refillGreedy(1, Duration.ofSeconds(1)))
            .withNanosecondPrecision()
            .build();

    @ResponseFilter
    void report(HttpRequest<?> request, MutableHttpResponse<?> response) {
        String name = request.getPath().substring(request.getPath().lastIndexOf('/') + 1);
        if (response.body() instanceof Problem problem
                && problem.status() < 500
                && problem.status() != 429
                && name.matches(RegistryController.NAME)
                && lines.tryConsume(1)) {
            log.warn("REGISTRATION_REFUSED: {} was refused with {} {}", name, problem.status(), problem.code());
        }
    }

    /** Outside security, whose refusals count too. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
