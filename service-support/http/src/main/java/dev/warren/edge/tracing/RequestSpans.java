package dev.warren.edge.tracing;

import dev.warren.edge.services.BuiltInControllers;
import dev.warren.internal.events.Traces;
import dev.warren.internal.events.Tracing;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.micronaut.web.router.RouteAttributes;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the spans of requests. They hold the route and never the path, which may contain personal data. Requests to
 * operational endpoints, such as health checks, are frequent and belong to no business process, so they get no span.
 */
@Singleton
final class RequestSpans {

    private static final AttributeKey<String> METHOD = AttributeKey.stringKey("http.request.method");
    private static final AttributeKey<String> ROUTE = AttributeKey.stringKey("http.route");
    private static final AttributeKey<String> SCHEME = AttributeKey.stringKey("url.scheme");
    private static final AttributeKey<String> PATH = AttributeKey.stringKey("url.path");
    private static final AttributeKey<Long> STATUS = AttributeKey.longKey("http.response.status_code");

    private static final String FORWARDED = "/services/";
    private static final int FIRST_SERVER_ERROR = 500;

    private final Tracing tracing;

    RequestSpans(Tracing tracing) {
        this.tracing = tracing;
    }

    /** Begins the span of a request; to be ended by {@link #end}. */
    Span begin(HttpRequest<?> request) {
        SpanContext caller = Traces.read(name -> header(request, name));
        if (isOperational(request)) {
            return Traces.span(Traces.next(caller));
        }
        boolean isCustom = request.getMethod() == HttpMethod.CUSTOM;
        String method = isCustom ? "HTTP" : request.getMethodName();
        Optional<String> route = RequestContext.operationOf(request);
        Span span = tracing.begin(
                SpanKind.SERVER, route.map(it -> method + " " + it).orElse(method), caller);
        span.setAttribute(METHOD, isCustom ? "_OTHER" : method);
        span.setAttribute(SCHEME, request.isSecure() ? "https" : "http");
        span.setAttribute(PATH, route.orElse("REDACTED"));
        route.ifPresent(it -> span.setAttribute(ROUTE, it));
        return span;
    }

    static void end(Span span, HttpResponse<?> response) {
        span.setAttribute(STATUS, response.code());
        if (response.code() >= FIRST_SERVER_ERROR) {
            Tracing.fail(span, Integer.toString(response.code()));
        } else {
            span.end();
        }
    }

    private static boolean isOperational(HttpRequest<?> request) {
        return RouteAttributes.getRouteMatch(request).orElse(null) instanceof MethodBasedRouteMatch<?, ?> operation
                ? BuiltInControllers.has(operation.getDeclaringType())
                : request.getPath().startsWith(FORWARDED);
    }

    /** A list may come in several lines. */
    private static @Nullable String header(HttpRequest<?> request, String name) {
        String first = request.getHeaders().get(name);
        return first == null || name.equals(Traces.HEADER)
                ? first
                : String.join(",", request.getHeaders().getAll(name));
    }
}
