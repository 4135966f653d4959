package dev.warren.edge.gateway;

import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.security.Cors;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.Router;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Passes on what this service does not answer itself and another one does. Before security, as it is for the owner of a path to say who
 * may do what there. {@link Admission} protects the owners that do not.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class GatewayFilter implements Ordered {

    private final Router router;
    private final Targets targets;
    private final Gateway gateway;
    private final Cors cors;
    private final Runnable recordForwarded;

    GatewayFilter(
            Router router,
            Targets targets,
            Gateway gateway,
            Cors cors,
            @Named("forwarded-requests") Runnable recordForwarded) {
        this.router = router;
        this.targets = targets;
        this.gateway = gateway;
        this.cors = cors;
        this.recordForwarded = recordForwarded;
    }

    /**
     * No conditional filter: of a request that names its origin, as browsers do, its condition is not asked.
     *
     * @return null if the request is this service's own, or nobody's
     */
    @RequestFilter
    @Nullable
    CompletionStage<@Nullable MutableHttpResponse<?>> pass(HttpRequest<?> request) {
        if (request.getHeaders().contains(Via.HEADER) && Via.passedOn(request.getHeaders())) {
            recordForwarded.run();
        }
        // The response of a tunnel passes no filter.
        Tunnel.of(request).ifPresent(tunnel -> tunnel.tell(cors.responseHeaders(request)));
        return target(request)
                .map(target -> gateway.pass((ServerHttpRequest<?>) request, target))
                .orElse(null);
    }

    private Optional<Target> target(HttpRequest<?> request) {
        return Tunnel.of(request)
                .map(Tunnel::target)
                .or(() -> targets.find(request.getMethodName(), request::getUri, request.getHeaders(), isOwn(request)));
    }

    /** A path of this service with another method is its own, too: it says what is possible. */
    private boolean isOwn(HttpRequest<?> request) {
        return RouteAttributes.getRouteMatch(request).isPresent()
                || !router.findAny(request).isEmpty();
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.METRICS.after();
    }
}
