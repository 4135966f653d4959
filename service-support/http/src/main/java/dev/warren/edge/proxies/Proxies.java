package dev.warren.edge.proxies;

import dev.warren.edge.discovery.LiveInstances;
import io.micronaut.context.BeanProvider;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.http.server.util.DefaultHttpClientAddressResolver;
import io.micronaut.http.server.util.DefaultHttpHostResolver;
import io.micronaut.http.server.util.HttpClientAddressResolver;
import io.micronaut.runtime.server.EmbeddedServer;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the forwarding headers of a request. Any client can send them, so they count only from the proxies in
 * {@code edge.proxies.trusted}, and from the addresses of gateways in the registry. Micronaut's own resolvers trust
 * every sender, so this class replaces them. Never blocks. Thread-safe.
 */
@Singleton
@Replaces(DefaultHttpClientAddressResolver.class)
public final class Proxies implements HttpClientAddressResolver {

    private static final Pattern SCHEME = Pattern.compile("https?");
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:\\d{1,5})?");

    /** A prefix that starts with two slashes would name another host. Backtracking would need a stack frame for each segment. */
    private static final Pattern PREFIX = Pattern.compile("(?:/[A-Za-z0-9._~-]++)++/?");

    private final List<IpSubnetFilterRule> trusted;
    private final LiveInstances instances;

    Proxies(ProxySettings settings, LiveInstances instances) {
        this.trusted = settings.networks();
        this.instances = instances;
    }

    @Override
    @SuppressWarnings("rawtypes")
    public String resolve(HttpRequest request) {
        return original(request).address();
    }

    public OriginalRequest original(HttpRequest<?> request) {
        HttpHeaders headers = request.getHeaders();
        InetAddress sender = request.getRemoteAddress().getAddress();
        boolean isTrusted = trusts(sender);
        // A gateway sends only Forwarded. X-Forwarded headers come from a proxy, even at a gateway's address.
        List<Hop> hops = isTrusted ? Hop.xForwarded(headers) : List.of();
        List<String> forwarded = headers.getAll(HttpHeaders.FORWARDED);
        if (hops.isEmpty() && !forwarded.isEmpty()) {
            // A gateway adds its line after those that the client has sent.
            hops = isGateway(sender) ? lastOf(forwarded) : isTrusted ? Hop.forwarded(forwarded) : List.of();
        }
        String address = sender.getHostAddress();
        String scheme = request.isSecure() ? "https" : "http";
        String host = headers.get(HttpHeaders.HOST);
        for (Hop hop : hops.reversed()) {
            Optional<InetAddress> client = hop.address();
            address = client.map(InetAddress::getHostAddress).orElse(address);
            scheme = matching(SCHEME, hop.scheme()).orElse(scheme);
            host = matching(HOST, hop.host()).orElse(host);
            // The earlier hops come from this client, so they may be forged.
            if (client.filter(this::trusts).isEmpty()) {
                break;
            }
        }
        return new OriginalRequest(address, scheme, host, isTrusted ? prefix(headers) : "");
    }

    private static List<Hop> lastOf(List<String> forwarded) {
        List<Hop> hops = Hop.forwarded(List.of(forwarded.getLast()));
        return hops.isEmpty() ? hops : List.of(hops.getLast());
    }

    private static String prefix(HttpHeaders headers) {
        String prefix = matching(PREFIX, headers.get("X-Forwarded-Prefix")).orElse("");
        return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    private static Optional<String> matching(Pattern pattern, @Nullable String value) {
        return Optional.ofNullable(value).filter(pattern.asMatchPredicate());
    }

    /** Whether {@code edge.proxies.trusted} has this address. */
    public boolean trusts(InetAddress address) {
        return trusted.stream().anyMatch(network -> network.matches(new InetSocketAddress(address, 0)));
    }

    private boolean isGateway(InetAddress address) {
        String text = address.getHostAddress();
        return instances.all().stream()
                .anyMatch(instance ->
                        !instance.profile().foreign() && instance.address().equals(text));
    }

    @Singleton
    @Replaces(DefaultHttpHostResolver.class)
    static final class OriginalHost extends DefaultHttpHostResolver {

        private final Proxies proxies;

        OriginalHost(HttpServerConfiguration settings, BeanProvider<EmbeddedServer> server, Proxies proxies) {
            super(settings, server);
            this.proxies = proxies;
        }

        @Override
        @SuppressWarnings("rawtypes")
        protected String getDefaultHost(HttpRequest request) {
            OriginalRequest original = proxies.original(request);
            return original.host() == null ? getEmbeddedHost() : original.scheme() + "://" + original.host();
        }
    }

    /** Adds the prefix that a proxy has removed to {@code Location}, also in the responses of other services. */
    @ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
    record Locations(Proxies proxies) implements Ordered {

        @ResponseFilter
        void complete(HttpRequest<?> request, MutableHttpResponse<?> response) {
            String location = response.getHeaders().get(HttpHeaders.LOCATION);
            if (location != null && location.startsWith("/")) {
                response.getHeaders()
                        .set(HttpHeaders.LOCATION, proxies.original(request).prefix() + location);
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
