package dev.warren.edge.json;

import dev.warren.edge.cbor.Negotiation;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpHeaders;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.web.router.Router;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Presents the body of a POST as JSON, whatever type it declares, if the route's body is a nullable record. Such a
 * route must accept {@code curl -d '{}'}, which declares a form, and Micronaut would bind a form without its fields.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@NullMarked
final class OptionalBodies {

    /** Stripe's webhooks have this type, and need no search of the routes. */
    private static final String JSON_IN_UTF_8 = "application/json; charset=utf-8";

    private final Router router;

    OptionalBodies(Router router) {
        this.router = router;
    }

    static boolean isOptionalBody(Argument<?> argument) {
        return argument.isAnnotationPresent(Body.class)
                && argument.isNullable()
                && argument.getType().isRecord();
    }

    /** Runs after {@link Negotiation}, which has marked a body in CBOR. */
    @RequestFilter
    @PreMatching
    void asJson(HttpRequest<?> request) {
        String type = request.getHeaders().get(HttpHeaders.CONTENT_TYPE);
        if (request.getMethod() == HttpMethod.POST
                && !MediaType.APPLICATION_JSON.equals(type)
                && !JSON_IN_UTF_8.equals(type)
                && !Negotiation.SENT_AS_CBOR.equals(type)
                && request.getHeaders() instanceof MutableHttpHeaders headers
                && router.findAny(request).stream()
                        .filter(route -> route.getHttpMethod() == HttpMethod.POST)
                        .flatMap(route -> Stream.of(route.getArguments()))
                        .anyMatch(OptionalBodies::isOptionalBody)) {
            headers.set(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON);
        }
    }
}
