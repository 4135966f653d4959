package dev.warren.edge.security;

import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets pages of the origins in {@code edge.cors.allowed-origins} call the API. Cookies are never allowed: a page sends
 * a token, as any other client does.
 *
 * <p>Micronaut's own CORS support does not suit a gateway. It refuses a preflight for a path that another service owns,
 * and it repeats the headers that the owner has set, which browsers reject.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
public final class Cors implements Ordered {

    private static final Duration PREFLIGHT_LIFETIME = Duration.ofMinutes(10);

    private final List<String> allowedOrigins;

    Cors(CorsSettings settings) {
        this.allowedOrigins = settings.allowedOrigins();
    }

    boolean allows(String origin) {
        return allowedOrigins.contains(origin);
    }

    /** The headers that let the calling page read the response; empty unless its origin is allowed. */
    public Map<String, String> responseHeaders(HttpRequest<?> request) {
        return request.getOrigin()
                .filter(this::allows)
                .map(origin -> Map.of(
                        HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN,
                        origin,
                        HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS,
                        "*"))
                .orElse(Map.of());
    }

    /** Allows any method and header, because the request that follows is authorized like any other. */
    @RequestFilter
    @Nullable
    HttpResponse<?> answerPreflight(HttpRequest<?> request) {
        String method = request.getHeaders().get(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
        if (request.getMethod() != HttpMethod.OPTIONS
                || method == null
                || request.getOrigin().filter(this::allows).isEmpty()) {
            return null;
        }
        MutableHttpResponse<?> response = HttpResponse.noContent()
                .header(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, method)
                .header(HttpHeaders.ACCESS_CONTROL_MAX_AGE, String.valueOf(PREFLIGHT_LIFETIME.toSeconds()));
        request.getHeaders()
                .getAll(HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS)
                .forEach(names -> response.header(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, names));
        addHeaders(request, response);
        return response;
    }

    @ResponseFilter
    void addHeaders(HttpRequest<?> request, MutableHttpResponse<?> response) {
        if (allowedOrigins.isEmpty()) {
            return;
        }
        responseHeaders(request).forEach(response.getHeaders()::set);
        // Also without an Origin: a cache must not give that response to an allowed page.
        boolean varies = response.getHeaders().getAll(HttpHeaders.VARY).stream()
                .flatMap(names -> Arrays.stream(names.split(",")))
                .anyMatch(name -> name.strip().equalsIgnoreCase(HttpHeaders.ORIGIN));
        if (!varies) {
            response.header(HttpHeaders.VARY, HttpHeaders.ORIGIN);
        }
    }

    /** Outside security and the gateway: a preflight has no token, and a page must be able to read errors. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
