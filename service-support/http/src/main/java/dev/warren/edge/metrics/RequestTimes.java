package dev.warren.edge.metrics;

import dev.warren.edge.tracing.RequestContext;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Records {@code http.server.requests}. Micronaut's own filter has no tag {@code outcome}, which the alerts use, and
 * does not see the requests that security, the rate limit or the gateway answers.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class RequestTimes implements Ordered {

    /** The request was forwarded, or matched no route. */
    private static final String NO_OPERATION = "UNMATCHED";

    private static final String BEGUN = "warren.metrics.begun";

    private record Labels(HttpMethod method, String uri, int status) {}

    private final MeterRegistry meters;
    private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

    RequestTimes(MeterRegistry meters) {
        this.meters = meters;
    }

    @RequestFilter
    void begin(HttpRequest<?> request) {
        request.setAttribute(BEGUN, System.nanoTime());
    }

    @ResponseFilter
    void end(HttpRequest<?> request, HttpResponse<?> response) {
        var labels = new Labels(
                request.getMethod(), RequestContext.operationOf(request).orElse(NO_OPERATION), response.code());
        request.getAttribute(BEGUN, Long.class)
                .ifPresent(begun -> timers.computeIfAbsent(labels, this::register)
                        .record(System.nanoTime() - begun, TimeUnit.NANOSECONDS));
    }

    private Timer register(Labels labels) {
        return Timer.builder("http.server.requests")
                .description("Time from receiving an HTTP request until its response starts")
                .tags("method", labels.method().name(), "uri", labels.uri())
                .tags("status", String.valueOf(labels.status()), "outcome", outcome(labels.status()))
                .register(meters);
    }

    private static String outcome(int status) {
        return switch (status / 100) {
            case 2 -> "SUCCESS";
            case 3 -> "REDIRECTION";
            case 4 -> "CLIENT_ERROR";
            default -> "SERVER_ERROR";
        };
    }

    @Override
    public int getOrder() {
        return ServerFilterPhase.METRICS.before();
    }
}
