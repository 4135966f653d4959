package dev.warren.edge.security;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.edge.proxies.Proxies;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.core.io.socket.SocketUtils;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.http.server.cors.CorsFilter;
import io.micronaut.http.server.cors.CorsOriginConfiguration;
import io.micronaut.http.server.util.HttpHostResolver;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.resource.StaticResourceResolver;
import java.net.URI;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what a browser would do for a page of an origin that {@link Cors} does not allow. Without security, such a
 * page could change data on 127.0.0.1; with security it cannot, because no browser adds a token automatically. Reading
 * requests are answered, since the browser withholds the response. It withholds nothing of a WebSocket, so those are
 * always refused.
 *
 * <p>The framework's own rule compares {@code Origin} with {@code Host}. Behind a proxy that names itself there, as nginx does by default,
 * every page looks foreign to it, even the service's own. So this rule reads {@code Sec-Fetch-Site}, which no script
 * can set and proxies forward. Browsers omit it for plain HTTP to another machine, and some did before 2023. In that
 * case, {@code Origin} must be the requested host.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@Replaces(CorsFilter.class)
final class ForeignPages extends CorsFilter {

    private static final Set<HttpMethod> READING = EnumSet.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    /** Of this page, or typed by a person. */
    private static final Set<String> OWN = Set.of("same-origin", "none");

    private final Callers callers;
    private final Proxies proxies;
    private final Cors cors;

    ForeignPages(
            HttpServerConfiguration.CorsConfiguration settings,
            StaticResourceResolver resources,
            Router router,
            @Nullable HttpHostResolver hosts,
            Callers callers,
            Proxies proxies,
            Cors cors) {
        super(settings, resources, router, hosts);
        this.callers = callers;
        this.proxies = proxies;
        this.cors = cors;
    }

    /** Of an origin that the service's settings allow by name nothing is asked; where they allow any, they can hardly mean this. */
    @Override
    protected boolean shouldDenyToPreventDriveByLocalhostAttack(CorsOriginConfiguration any, HttpRequest<?> request) {
        return super.shouldDenyToPreventDriveByLocalhostAttack(any, request)
                && shouldDenyToPreventDriveByLocalhostAttack(request.getOrigin().orElse(""), request);
    }

    /** @throws ProblemException 403 {@code FOREIGN_PAGE} instead of true, which would be answered without a word */
    @Override
    protected boolean shouldDenyToPreventDriveByLocalhostAttack(String origin, HttpRequest<?> request) {
        if (cors.allows(origin) || isOwn(origin, request)) {
            return false;
        }
        if (request.getHeaders().contains("Sec-WebSocket-Key")) {
            throw refusal("open a WebSocket", origin);
        }
        if (callers.areKnown() || READING.contains(request.getMethod()) || isLocal(origin)) {
            return false;
        }
        throw refusal("change data while security is disabled", origin);
    }

    /** Before the gateway, because the owner of a path may not check origins. */
    @Override
    public int getOrder() {
        return super.getOrder() - 1;
    }

    private static ProblemException refusal(String action, String origin) {
        return new ProblemException(
                HttpStatus.FORBIDDEN,
                "FOREIGN_PAGE",
                ("A page of the origin %s cannot %s. Add the origin to edge.cors.allowed-origins. If this service"
                                + " serves the page through a proxy, configure the proxy to forward the original Host"
                                + " header")
                        .formatted(SafeValues.cut(origin), action));
    }

    /** A page under development is served from this machine. */
    private static boolean isLocal(String origin) {
        String host = parse(origin).getHost();
        return SocketUtils.LOCALHOST.equals(host) || "127.0.0.1".equals(host);
    }

    private boolean isOwn(String origin, HttpRequest<?> request) {
        URI page = parse(origin);
        String site = request.getHeaders().get("Sec-Fetch-Site");
        return site == null
                ? page.getRawAuthority() != null
                        && page.getRawAuthority()
                                .equalsIgnoreCase(proxies.original(request).host())
                : OWN.contains(site);
    }

    private static URI parse(String origin) {
        try {
            return URI.create(origin);
        } catch (IllegalArgumentException none) {
            return URI.create("");
        }
    }
}
