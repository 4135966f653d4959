package dev.warren.edge.proxies;

import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.proxies.ProxySettings.Network;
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
import io.micronaut.runtime.server.EmbeddedServer;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells how a request was asked before it was passed on. Anybody can send headers that say so: they are believed of the proxies that
 * {@code edge.proxies.trusted} names, and of other edges, which the registry knows; on a machine that runs one, anybody can pose as it.
 * Never blocks. Thread-safe.
 */
@Singleton
public final class Proxies {

    private static final Pattern SCHEME = Pattern.compile("https?");
    private static final Pattern HOST = Pattern.compile("([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:\\d{1,5})?");

    /** One slash each: two at the beginning would name another host. */
    private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9._~-]+)+/?");

    private final List<Network> trusted;
    private final LiveInstances instances;

    Proxies(ProxySettings settings, LiveInstances instances) {
        this.trusted = settings.networks();
        this.instances = instances;
    }

    public Asked asked(HttpRequest<?> request) {
        HttpHeaders headers = request.getHeaders();
        InetAddress sender = request.getRemoteAddress().getAddress();
        var asked = new Asked(
                sender.getHostAddress(), request.isSecure() ? "https" : "http", headers.get(HttpHeaders.HOST), "");
        boolean isTrusted = trusts(sender);
        // An edge says all it knows in Forwarded, and passes no X-Forwarded-… on: with these it was a proxy, though at
        // an edge's address.
        List<Hop> told = isTrusted ? Hop.xForwarded(headers) : List.of();
        List<String> forwarded = headers.getAll(HttpHeaders.FORWARDED);
        if (told.isEmpty() && !forwarded.isEmpty()) {
            // What the client itself has sent comes before the line that an edge adds.
            told = isEdge(sender) ? lastOf(forwarded) : isTrusted ? Hop.forwarded(forwarded) : List.of();
        }
        Asked first = follow(told, asked);
        return new Asked(first.address(), first.scheme(), first.host(), isTrusted ? prefix(headers) : "");
    }

    private static List<Hop> lastOf(List<String> forwarded) {
        List<Hop> hops = Hop.forwarded(List.of(forwarded.getLast()));
        return hops.isEmpty() ? hops : List.of(hops.getLast());
    }

    /** From the nearest to the first that a trusted one has heard from: what that one says in turn may be anything. */
    private Asked follow(List<Hop> told, Asked asked) {
        Asked first = asked;
        for (Hop hop : told.reversed()) {
            Optional<InetAddress> address = hop.address();
            first = new Asked(
                    address.map(InetAddress::getHostAddress).orElse(first.address()),
                    fitting(SCHEME, hop.scheme()).orElse(first.scheme()),
                    fitting(HOST, hop.host()).orElse(first.host()),
                    "");
            if (address.filter(this::trusts).isEmpty()) {
                return first;
            }
        }
        return first;
    }

    private static String prefix(HttpHeaders headers) {
        return fitting(PREFIX, headers.get("X-Forwarded-Prefix")).orElse("").replaceFirst("/$", "");
    }

    private static Optional<String> fitting(Pattern form, @Nullable String said) {
        return Optional.ofNullable(said).filter(form.asMatchPredicate());
    }

    /** Whether {@code edge.proxies.trusted} has this address. */
    public boolean trusts(InetAddress address) {
        return trusted.stream().anyMatch(network -> network.has(address));
    }

    private boolean isEdge(InetAddress address) {
        String text = address.getHostAddress();
        return instances.all().stream()
                .anyMatch(instance ->
                        !instance.profile().foreign() && instance.address().equals(text));
    }

    /** Tells the framework from which address it was asked; its own way is to believe everybody's headers. */
    @Singleton
    @Replaces(DefaultHttpClientAddressResolver.class)
    static final class CallerOutside extends DefaultHttpClientAddressResolver {

        private final HttpServerConfiguration settings;
        private final Proxies proxies;

        CallerOutside(HttpServerConfiguration settings, Proxies proxies) {
            super(settings);
            this.settings = settings;
            this.proxies = proxies;
        }

        @Override
        @SuppressWarnings("rawtypes")
        public String resolve(HttpRequest request) {
            return settings.getClientAddressHeader() == null
                    ? proxies.asked(request).address()
                    : super.resolve(request);
        }
    }

    /** Tells the framework for which host it was asked; its own way is to believe everybody's headers. */
    @Singleton
    @Replaces(DefaultHttpHostResolver.class)
    static final class HostOutside extends DefaultHttpHostResolver {

        private final Proxies proxies;

        HostOutside(HttpServerConfiguration settings, BeanProvider<EmbeddedServer> server, Proxies proxies) {
            super(settings, server);
            this.proxies = proxies;
        }

        @Override
        @SuppressWarnings("rawtypes")
        protected String getDefaultHost(HttpRequest request) {
            Asked asked = proxies.asked(request);
            return asked.host() == null ? getEmbeddedHost() : asked.scheme() + "://" + asked.host();
        }
    }

    /** Gives back to a {@code Location} the prefix that a proxy took off the path, in answers of other services, too. */
    @ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
    static final class Locations implements Ordered {

        private final Proxies proxies;

        Locations(Proxies proxies) {
            this.proxies = proxies;
        }

        @ResponseFilter
        void complete(HttpRequest<?> request, MutableHttpResponse<?> response) {
            String location = response.getHeaders().get(HttpHeaders.LOCATION);
            if (location != null && location.startsWith("/")) {
                response.getHeaders()
                        .set(HttpHeaders.LOCATION, proxies.asked(request).prefix() + location);
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
