package dev.warren.edge.gateway;

import dev.warren.edge.discovery.ForwardedRequests;
import dev.warren.edge.security.Cors;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.Router;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the requests that another service serves. It runs before the security filter, because that service
 * authorizes its own requests. {@link Admission} protects the services that do not. Never blocks.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class GatewayFilter implements Ordered {

    private final Router router;
    private final Targets targets;
    private final Gateway gateway;
    private final Cors cors;
    private final ForwardedRequests forwarded;

    GatewayFilter(Router router, Targets targets, Gateway gateway, Cors cors, ForwardedRequests forwarded) {
        this.router = router;
        this.targets = targets;
        this.gateway = gateway;
        this.cors = cors;
        this.forwarded = forwarded;
    }

    /**
     * Returns null if the request is not forwarded. This is not a {@code ConditionalFilter}, because Micronaut ignores
     * the condition for a request with an {@code Origin}.
     */
    @RequestFilter
    @Nullable
    CompletionStage<@Nullable MutableHttpResponse<?>> filter(HttpRequest<?> request) {
        if (ProxyHeaders.isForwarded(request.getHeaders())) {
            forwarded.arrived();
        }
        Optional<Tunnel> tunnel = Tunnel.of(request);
        // The response of a tunnel passes no filter.
        tunnel.ifPresent(it -> it.addResponseHeaders(cors.responseHeaders(request)));
        return tunnel.map(Tunnel::target)
                .or(() -> targets.find(request.getMethodName(), request::getUri, request.getHeaders(), isOwn(request)))
                .map(target -> gateway.forward((NettyHttpRequest<?>) request, target))
                .orElse(null);
    }

    /** A path that this service has with another method also stays here, and gets 405. */
    private boolean isOwn(HttpRequest<?> request) {
        return RouteAttributes.getRouteMatch(request).isPresent()
                || !router.findAny(request).isEmpty();
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.METRICS.after();
    }
}
