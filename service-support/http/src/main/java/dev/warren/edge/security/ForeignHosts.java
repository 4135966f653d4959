package dev.warren.edge.security;

import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.problem.SafeValues;
import dev.warren.edge.proxies.Proxies;
import io.micronaut.context.annotation.Property;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.filter.ServerFilterPhase;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Prevents DNS rebinding while security is disabled. A site whose name resolves to 127.0.0.1 has the service's own
 * origin, so {@link ForeignPages} lets it pass, but the browser sends that name as {@code Host}.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
@NullMarked
final class ForeignHosts implements Ordered {

    private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");

    /** Names that cannot be registered in the public DNS, such as {@code localhost} and {@code host.docker.internal}. */
    private static final Pattern PRIVATE_NAME = Pattern.compile("[^.]*|.+\\.(localhost|internal)");

    private static final Pattern HOST_OF_RULE = Pattern.compile("(?:^|\\s)host=(\\S+)");

    private final Callers callers;
    private final Proxies proxies;
    private final Set<String> routedHosts;

    ForeignHosts(
            Callers callers,
            Proxies proxies,
            @Property(name = "warren.gateway.routes") @Nullable List<String> routingRules) {
        this.callers = callers;
        this.proxies = proxies;
        routedHosts = routingRules == null
                ? Set.of()
                : routingRules.stream()
                        .flatMap(rule -> HOST_OF_RULE.matcher(rule).results())
                        .map(it -> it.group(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet());
    }

    @RequestFilter
    void check(HttpRequest<?> request) {
        String host = request.getHeaders().get(HttpHeaders.HOST);
        if (callers.areKnown() || host == null || isSafe(host) || isFromProxy(request, host)) {
            return;
        }
        throw new ProblemException(
                HttpStatus.FORBIDDEN,
                "FOREIGN_HOST",
                ("While security is disabled, this service does not answer for the host %s. Use localhost, enable"
                                + " security, or add the address of your proxy to edge.proxies.trusted")
                        .formatted(SafeValues.cut(host)));
    }

    private boolean isSafe(String host) {
        String name = PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
        return NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)
                || PRIVATE_NAME.matcher(name).matches()
                || routedHosts.contains(name);
    }

    /**
     * A local browser has the same address as a local proxy, and a page can forge the forwarding headers. It cannot
     * forge the port in {@code Host}, which shows that it has connected to this service directly.
     */
    private boolean isFromProxy(HttpRequest<?> request, String host) {
        return proxies.trusts(request.getRemoteAddress().getAddress())
                && !host.endsWith(":" + request.getServerAddress().getPort());
    }

    /** Before the gateway, which replaces {@code Host}. */
    @Override
    public int getOrder() {
        return ServerFilterPhase.METRICS.before();
    }
}
