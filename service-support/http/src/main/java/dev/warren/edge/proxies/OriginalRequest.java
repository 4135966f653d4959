package dev.warren.edge.proxies;

import org.jspecify.annotations.Nullable;

/**
 * A request as the client sent it, before any proxy forwarded it.
 *
 * @param address the client's IP address
 * @param scheme {@code http} or {@code https}
 * @param host with the port, unless that is the scheme's default; null if the client sent none
 * @param prefix the path prefix that a proxy has removed, such as {@code /warren}; empty if there is none
 */
public record OriginalRequest(
        String address, String scheme, @Nullable String host, String prefix) {

    /** The zone of an IPv6 address means nothing on another machine. */
    public String addressWithoutZone() {
        return address.replaceFirst("%.*", "");
    }
}
