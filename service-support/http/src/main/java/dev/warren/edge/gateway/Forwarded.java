package dev.warren.edge.gateway;

import dev.warren.edge.proxies.Asked;

/** Tells the owner of a path who asked, and for which host (RFC 7239). Pure. */
public final class Forwarded {

    static final String HEADER = "Forwarded";

    private Forwarded() {}

    static String of(Asked asked) {
        return "for=%s%s;proto=%s"
                .formatted(
                        node(asked.address()),
                        asked.host() == null ? "" : ";host=" + quoted(asked.host()),
                        asked.scheme());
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
