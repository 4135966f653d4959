package dev.warren.edge.proxies;

import io.micronaut.http.HttpHeaders;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one proxy reports about its client. A part that it does not report is null.
 *
 * @param node an address with an optional port, or an obfuscated name
 */
record Hop(
        @Nullable String node,
        @Nullable String scheme,
        @Nullable String host) {

    private static final Hop EMPTY = new Hop(null, null, null);

    /** Ports that browsers leave out. */
    private static final Set<String> DEFAULT_PORTS = Set.of("80", "443");

    private static final Pattern PAIR =
            Pattern.compile("\\G[ \\t]*([A-Za-z]+)=(?:\"([^\"\\\\]*+)\"|([^ \\t;,\"]*+))[ \\t]*([;,]|\\z)");

    private static final Pattern NODE =
            Pattern.compile("\\[([0-9A-Fa-f:.]+)](?::\\d+)?|([0-9.]+)(?::\\d+)?|([0-9A-Fa-f:.]+)");

    /**
     * Reads elements of {@code Forwarded} (RFC 7239).
     *
     * @return the nearest hop last; empty if the text is malformed, because the author of each part is then unknown
     */
    static List<Hop> forwarded(List<String> lines) {
        String text = String.join(",", lines);
        var hops = new ArrayList<Hop>();
        Hop hop = EMPTY;
        int end = 0;
        for (Matcher pair = PAIR.matcher(text); end < text.length() && pair.find(); end = pair.end()) {
            String value = pair.group(2) == null ? pair.group(3) : pair.group(2);
            hop = hop.with(pair.group(1).toLowerCase(Locale.ROOT), value);
            if (!pair.group(4).equals(";")) {
                hops.add(hop);
                hop = EMPTY;
            }
        }
        return end == text.length() ? hops : List.of();
    }

    /** Reads {@code X-Forwarded-…}, of which only the addresses are a list. */
    static List<Hop> xForwarded(HttpHeaders headers) {
        String scheme = headers.get("X-Forwarded-Proto");
        String host = withPort(headers.get("X-Forwarded-Host"), headers);
        List<Hop> hops = headers.getAll("X-Forwarded-For").stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .map(node -> new Hop(node.strip(), scheme, host))
                .toList();
        return hops.isEmpty() && (scheme != null || host != null) ? List.of(new Hop(null, scheme, host)) : hops;
    }

    private static @Nullable String withPort(@Nullable String forwardedHost, HttpHeaders headers) {
        String port = headers.get("X-Forwarded-Port");
        String host = forwardedHost == null ? headers.get(HttpHeaders.HOST) : forwardedHost;
        boolean isMissing = port != null && host != null && !DEFAULT_PORTS.contains(port) && !host.matches(".*:\\d+");
        return isMissing ? host + ":" + port : forwardedHost;
    }

    private Hop with(String name, String value) {
        return switch (name) {
            case "for" -> new Hop(value, scheme, host);
            case "proto" -> new Hop(node, value, host);
            case "host" -> new Hop(node, scheme, value);
            default -> this;
        };
    }

    /** Never resolves a name. */
    Optional<InetAddress> address() {
        Matcher parts = NODE.matcher(node == null ? "" : node);
        return parts.matches()
                ? Stream.of(parts.group(1), parts.group(2), parts.group(3))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .map(NetUtil::createInetAddressFromIpAddressString)
                : Optional.empty();
    }
}
