package dev.warren.edge.gateway;

import dev.warren.edge.proxies.OriginalRequest;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.MutableHttpHeaders;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The headers that a gateway removes, adds and reads (RFC 9110, section 7.6). */
final class ProxyHeaders {

    /** The milliseconds that the caller still waits, as Envoy and Istio send them. Not a time, because clocks differ. */
    static final String TIMEOUT = "X-Envoy-Expected-Rq-Timeout-Ms";

    /** This gateway's entry in {@code Via}. All gateways of a system have the same name. */
    static final String VIA = "1.1 warren";

    private static final Pattern VIA_GATEWAY = Pattern.compile("(^|,)\\s*[^\\s,]+\\s+warren(\\s|,|$)");

    private static final Pattern MILLIS = Pattern.compile("[0-9]{1,9}");

    private static final Set<String> HOP_BY_HOP = Set.of(
            "connection",
            "keep-alive",
            "proxy-authenticate",
            "proxy-authorization",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade");

    private ProxyHeaders() {}

    /** Copies all headers except those that apply to one connection only. */
    static void copy(HttpHeaders from, MutableHttpHeaders to) {
        Set<String> listed = from.getAll(HttpHeaders.CONNECTION).stream()
                .flatMap(value -> Stream.of(value.toLowerCase(Locale.ROOT).split(",")))
                .map(String::trim)
                .collect(Collectors.toSet());
        from.forEachValue((name, value) -> {
            String key = name.toLowerCase(Locale.ROOT);
            if (!HOP_BY_HOP.contains(key) && !listed.contains(key)) {
                to.add(name, value);
            }
        });
    }

    /** Whether a gateway has forwarded the request. A client that forges this only prevents its own forwarding. */
    static boolean isForwarded(HttpHeaders headers) {
        return headers.contains(HttpHeaders.VIA)
                && headers.getAll(HttpHeaders.VIA).stream().anyMatch(VIA_GATEWAY.asPredicate());
    }

    /** Returns the shorter of the limit and the value of {@link #TIMEOUT}, which is ignored unless it is a number. */
    static Duration timeout(@Nullable String millis, Duration limit) {
        return millis == null || !MILLIS.matcher(millis).matches()
                ? limit
                : Duration.ofMillis(Math.min(Long.parseLong(millis), limit.toMillis()));
    }

    /** Returns the value of {@code Forwarded} (RFC 7239) that tells a service the client's address, host and scheme. */
    static String forwarded(OriginalRequest original) {
        String address = original.addressWithoutZone();
        String node = address.contains(":") ? quoted("[" + address + "]") : address;
        String host = original.host() == null ? "" : ";host=" + quoted(original.host());
        return "for=" + node + host + ";proto=" + original.scheme();
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
