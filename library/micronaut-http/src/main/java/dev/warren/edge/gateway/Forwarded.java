package dev.warren.edge.gateway;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.edge.proxies.Asked;
import dev.warren.edge.proxies.Proxies;
import io.micronaut.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** Tells the owner of a path who asked, and for which host (RFC 7239). Pure. */
@API(status = INTERNAL)
public final class Forwarded {

    static final String HEADER = "Forwarded";

    private static final Pattern FOR = Pattern.compile("for=\"?\\[?([0-9A-Fa-f.:]+)[]\";].*");

    private Forwarded() {}

    static String of(Asked asked) {
        return "for=%s%s;proto=%s"
                .formatted(
                        node(asked.address()),
                        asked.host() == null ? "" : ";host=" + quoted(asked.host()),
                        asked.scheme());
    }

    /**
     * The address that a gateway was asked from, as it says itself. To be believed only of a gateway that is known: anybody can send such
     * a header.
     *
     * @return empty if it does not say
     * @deprecated {@link Proxies#asked} tells it, and whether to believe it
     */
    @Deprecated
    public static Optional<String> client(HttpHeaders headers) {
        List<String> hops = headers.getAll(HEADER);
        // What the client itself has sent comes before what the gateway adds.
        return hops.isEmpty()
                ? Optional.empty()
                : Optional.of(FOR.matcher(hops.getLast()))
                        .filter(Matcher::matches)
                        .map(it -> it.group(1));
    }

    private static String node(String address) {
        // Without the zone, which means nothing elsewhere.
        String text = address.replaceFirst("%.*", "");
        return text.contains(":") ? "\"[" + text + "]\"" : text;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
