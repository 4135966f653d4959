package dev.warren.local.management;

import dev.warren.local.errors.LocalException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The parts of a management API's address, still percent-encoded. A part that is absent is empty.
 *
 * @param port with its colon
 * @param prefix the path before {@code /api}
 */
record ManagementUri(String scheme, String login, String host, String port, String prefix) {

    /** {@link URI} finds neither user nor host if the host has an underscore or the password has an {@code @}. */
    private static final Pattern FORM = Pattern.compile(
            "(?<scheme>(?i:https?))://(?:(?<login>[^/?#]*)@)?(?<host>[\\w.-]+|\\[[^\\]@]+])(?<port>:\\d{1,5})?"
                    + "(?<prefix>/[^?#@]*?)??(?:/+api)?/*(?:[?#][^@]*)?");

    static ManagementUri of(URI uri) {
        var parts = FORM.matcher(uri.toString());
        if (!parts.matches()) {
            // The URI is not repeated, because it may contain a password.
            throw new LocalException(
                    "BROKER_ADMIN_URI",
                    "the management URI must have the form http[s]://[user:password@]host[:port][/prefix]."
                            + " Percent-encode special characters in the password, such as %2F for /.");
        }
        return new ManagementUri(
                parts.group("scheme").toLowerCase(Locale.ROOT),
                Objects.requireNonNullElse(parts.group("login"), ""),
                parts.group("host"),
                Objects.requireNonNullElse(parts.group("port"), ""),
                Objects.requireNonNullElse(parts.group("prefix"), ""));
    }

    /** Returns the address without its login. A prefix that ends in {@code /api} keeps the {@code /api} after it. */
    URI base(String defaultPort) {
        return URI.create(origin(defaultPort) + prefix + (prefix.endsWith("/api") ? "/api" : ""));
    }

    /** Returns the URI of a resource. */
    URI resource(String path) {
        return URI.create(origin("") + prefix + "/api/" + path);
    }

    /** Like {@link #resource}, with the IP address if {@code HttpClient} rejects the name, as it does an underscore. */
    URI reachable(String path) throws UnknownHostException {
        URI named = resource(path);
        if (named.getHost() != null) {
            return named;
        }
        InetAddress address = InetAddress.getByName(host);
        String literal =
                address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
        return new ManagementUri(scheme, "", literal, port, prefix).resource(path);
    }

    private String origin(String defaultPort) {
        return scheme + "://" + host + (port.isEmpty() ? defaultPort : port);
    }

    @Override
    public String toString() {
        return base("").toString();
    }
}
