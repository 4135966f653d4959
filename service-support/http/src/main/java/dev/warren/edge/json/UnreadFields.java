package dev.warren.edge.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.cbor.Negotiation;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.internal.codec.Cbor;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.body.ByteBody;
import io.micronaut.http.filter.ServerFilterPhase;
import io.micronaut.management.endpoint.annotation.Selector;
import io.micronaut.management.endpoint.annotation.Write;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.micronaut.web.router.RouteAttributes;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses the fields of a body that the route does not bind, which {@link RequestBodies} therefore never sees. Otherwise,
 * a request to cancel one item would cancel the whole order. The gateway has already forwarded other services' requests.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@NullMarked
final class UnreadFields implements Ordered {

    private static final ObjectMapper ANY_JSON = StrictJson.anyJson();

    /** Completes with the request, because Micronaut drops a request whose filter completes late with null. */
    @RequestFilter
    CompletionStage<HttpRequest<?>> check(HttpRequest<?> request) {
        if (!(request instanceof ServerHttpRequest<?> received)
                || received.byteBody().expectedLength().orElse(-1) == 0
                || !(RouteAttributes.getRouteMatch(request).orElse(null) instanceof MethodBasedRouteMatch<?, ?> route)
                || Stream.of(route.getArguments()).anyMatch(it -> it.isAnnotationPresent(Body.class))) {
            return CompletableFuture.completedFuture(request);
        }
        return received.byteBody()
                .split(ByteBody.SplitBackpressureMode.FASTEST)
                .buffer()
                .thenApply(body -> {
                    try (body) {
                        requireOnly(knownFields(route), parse(body.toByteArray(), request.getHeaders()));
                    }
                    return request;
                });
    }

    /** A management endpoint, such as {@code /loggers}, takes the fields of the body as its parameters. */
    private static List<String> knownFields(MethodBasedRouteMatch<?, ?> route) {
        return route.hasAnnotation(Write.class)
                ? Stream.of(route.getArguments())
                        .filter(it -> !it.isAnnotationPresent(Selector.class))
                        .map(Argument::getName)
                        .toList()
                : List.of();
    }

    /** Reads JSON under any other content type, because {@code curl -d '{}'} declares a form. */
    private static JsonNode parse(byte[] body, HttpHeaders headers) {
        String type = headers.getContentType().orElse("").toLowerCase(Locale.ROOT);
        boolean isCbor = type.startsWith(Cbor.MEDIA_TYPE) || type.equals(Negotiation.SENT_AS_CBOR);
        try {
            return ANY_JSON.readTree(isCbor && body.length > 0 ? Cbor.decode(body) : body);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw UnreadableBodies.problem(
                    Codes.MALFORMED_JSON, "The body is not valid JSON. Send no body, or a JSON object such as {}");
        }
    }

    private static void requireOnly(List<String> known, JsonNode body) {
        String remedy = known.isEmpty()
                ? "No field can limit or change this operation. To run all of it, send no body or {}"
                : "The known fields are " + known;
        if (!body.isObject() && !body.isMissingNode() && !body.isNull()) {
            throw UnreadableBodies.problem(Codes.WRONG_TYPE, "The body is not a JSON object. " + remedy);
        }
        body.fieldNames().forEachRemaining(field -> {
            if (!known.contains(field)) {
                throw unknown(SafeValues.cut(field), remedy);
            }
        });
    }

    private static ProblemException unknown(String field, String remedy) {
        return UnreadableBodies.problem(Codes.UNKNOWN_FIELD, field + " is not a field of this request. " + remedy)
                .at(field, null);
    }

    /** After security, so that a caller without access gets 401 or 403, and its body is not read. */
    @Override
    public int getOrder() {
        return ServerFilterPhase.SECURITY.after();
    }
}
