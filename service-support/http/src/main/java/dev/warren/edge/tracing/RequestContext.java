package dev.warren.edge.tracing;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import io.micronaut.context.propagation.slf4j.MdcPropagationContext;
import io.micronaut.core.order.Ordered;
import io.micronaut.core.propagation.MutablePropagatedContext;
import io.micronaut.core.propagation.ThreadPropagatedContextElement;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.UriRouteMatch;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives every request an id and a trace, from {@code X-Request-Id} and {@code traceparent} or else new ones. Both are
 * in the MDC, and the span is current, on every thread that works for the request. The response carries the id.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
public final class RequestContext implements Ordered {

    /** Identifies the request in every service that works for it. */
    public static final String REQUEST_ID_HEADER = "X-Request-Id";

    private static final String REQUEST_ID = "request_id";
    private static final String TRACE_ID = "trace_id";
    private static final String SPAN = "warren.span";
    private static final Pattern SAFE_ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final NoArgGenerator NEW_IDS = Generators.timeBasedEpochGenerator();

    private final RequestSpans spans;

    RequestContext(RequestSpans spans) {
        this.spans = spans;
    }

    public static String idOf(HttpRequest<?> request) {
        return request.getAttribute(REQUEST_ID, String.class).orElseThrow();
    }

    /** Returns the span that lasts until the response starts. */
    public static Span spanOf(HttpRequest<?> request) {
        return request.getAttribute(SPAN, Span.class).orElseThrow();
    }

    /** Returns the route's template, such as {@code /orders/{id}}; empty if this service has no such route. */
    public static Optional<String> operationOf(HttpRequest<?> request) {
        return RouteAttributes.getRouteMatch(request).orElse(null) instanceof UriRouteMatch<?, ?> match
                ? Optional.of(match.getRouteInfo().getUriMatchTemplate().toPathString())
                : Optional.empty();
    }

    @RequestFilter
    void begin(HttpRequest<?> request, MutablePropagatedContext propagated) {
        String given = request.getHeaders().get(REQUEST_ID_HEADER);
        String id = given != null && SAFE_ID.matcher(given).matches()
                ? given
                : NEW_IDS.generate().toString();
        Span span = spans.begin(request);
        request.setAttribute(REQUEST_ID, id);
        request.setAttribute(SPAN, span);
        propagated.add(new TraceElement(Context.root().with(span)));
        propagated.add(new MdcPropagationContext(
                Map.of(REQUEST_ID, id, TRACE_ID, span.getSpanContext().getTraceId())));
    }

    @ResponseFilter
    void end(HttpRequest<?> request, MutableHttpResponse<?> response) {
        request.getAttribute(REQUEST_ID, String.class)
                .ifPresent(id -> response.getHeaders().set(REQUEST_ID_HEADER, id));
        request.getAttribute(SPAN, Span.class).ifPresent(span -> RequestSpans.end(span, response));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Makes a request's trace OpenTelemetry's current one on every thread that works for the request. */
    private record TraceElement(Context trace) implements ThreadPropagatedContextElement<Scope> {

        @Override
        public Scope updateThreadContext() {
            return trace.makeCurrent();
        }

        @Override
        public void restoreThreadContext(Scope scope) {
            scope.close();
        }
    }
}
