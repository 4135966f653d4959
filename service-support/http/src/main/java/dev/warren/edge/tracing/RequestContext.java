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
 * Gives every request its id and its trace: those of {@code X-Request-Id} and {@code traceparent} when the caller brings them, new
 * ones otherwise. Both are in the MDC ({@code request_id}, {@code trace_id}) and the request's span is current on every thread that works
 * for it; the id goes back with the answer.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
public final class RequestContext implements Ordered {

    /** The name of the request, here and in every service that works for it. */
    public static final String REQUEST_ID_HEADER = "X-Request-Id";

    private static final String REQUEST_ID = "request_id";
    private static final String TRACE_ID = "trace_id";
    private static final String SPAN = "warren.span";

    private final RequestSpans spans;

    RequestContext(RequestSpans spans) {
        this.spans = spans;
    }

    /** What this request is called. */
    public static String idOf(HttpRequest<?> request) {
        return request.getAttribute(REQUEST_ID, String.class).orElseThrow();
    }

    /** From the request's arrival until its answer begins. */
    public static Span spanOf(HttpRequest<?> request) {
        return request.getAttribute(SPAN, Span.class).orElseThrow();
    }

    /** The template of the path that was asked for, such as {@code /orders/{id}}; empty if it is none of this service's. */
    public static Optional<String> operationOf(HttpRequest<?> request) {
        return RouteAttributes.getRouteMatch(request)
                .filter(UriRouteMatch.class::isInstance)
                .map(match -> ((UriRouteMatch<?, ?>) match)
                        .getRouteInfo()
                        .getUriMatchTemplate()
                        .toPathString());
    }

    @RequestFilter
    void begin(HttpRequest<?> request, MutablePropagatedContext propagated) {
        String id = RequestIds.of(request.getHeaders().get(REQUEST_ID_HEADER));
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

    /** The names of requests: what the caller calls its request, if that is harmless, or a new one. */
    private static final class RequestIds {

        private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9._-]{1,64}");
        private static final NoArgGenerator NEW_IDS = Generators.timeBasedEpochGenerator();

        private RequestIds() {}

        static String of(String asked) {
            return asked != null && HARMLESS.matcher(asked).matches()
                    ? asked
                    : NEW_IDS.generate().toString();
        }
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
