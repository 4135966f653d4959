package dev.warren.edge.problem;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpHeaders;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.web.router.Router;
import java.util.Set;

/**
 * Lets a route without a response body serve a client that accepts only problems, as a generated client does. Micronaut
 * assumes that every route produces JSON, and would answer 406.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class BodilessRoutes {

    /** {@code Object} stands for the body of an {@code HttpResponse<?>}. */
    private static final Set<Class<?>> NO_BODY = Set.of(void.class, Void.class, Object.class);

    private final Router router;

    BodilessRoutes(Router router) {
        this.router = router;
    }

    @RequestFilter
    @PreMatching
    void acceptJson(HttpRequest<?> request) {
        String accept = request.getHeaders().get(HttpHeaders.ACCEPT);
        if (accept != null
                && accept.contains(MediaType.APPLICATION_JSON_PROBLEM)
                && request.getHeaders() instanceof MutableHttpHeaders headers
                && router.findAny(request).stream()
                        .filter(route -> route.getHttpMethod() == request.getMethod())
                        .anyMatch(route -> NO_BODY.contains(
                                route.getRouteInfo().getResponseBodyType().getType()))) {
            headers.set(
                    HttpHeaders.ACCEPT,
                    String.join(", ", headers.getAll(HttpHeaders.ACCEPT)) + ", application/json;q=0.001");
        }
    }
}
