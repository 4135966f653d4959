package dev.warren.internal.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** One entry of {@code messaging.management-uri}. No error repeats the entry, because it may contain a password. */
public final class ManagementAddress {
    public static final String SETTING = "messaging.management-uri";

    /** {@link URI} finds neither user nor host if the host has an underscore or the password has an {@code @}. */
    private static final Pattern FORM = Pattern.compile(
            "(?<scheme>(?i:https?))://(?:(?<login>[^/?#]*)@)?(?<host>[\\w.-]+|\\[[^\\]@]+])(?<port>:\\d{0,5})?"
                    + "(?<prefix>/[^?#@]*?)??(?:/+api)?/*(?:[?#][^@]*)?");

    private final URI base;
    private final Optional<Login> login;

    private ManagementAddress(URI base, Optional<Login> login) {
        this.base = base;
        this.login = login;
    }

    /**
     * Converts the value of the setting, and omits blank entries, which come from empty environment variables.
     *
     * @param value a list of URIs or of their texts
     * @throws IllegalArgumentException if it is anything else, or an entry cannot work
     */
    public static List<URI> uris(Object value) {
        if (!(value instanceof List<?> entries)) {
            throw new IllegalArgumentException("%s must be of type List but was of type %s"
                    .formatted(SETTING, value.getClass().getSimpleName()));
        }
        List<URI> uris = entries.stream()
                .map(entry -> String.valueOf(entry).strip())
                .filter(entry -> !entry.isEmpty())
                .map(ManagementAddress::parse)
                .toList();
        uris.forEach(ManagementAddress::of);
        return uris;
    }

    /** @throws IllegalArgumentException if an entry cannot work */
    public static List<ManagementAddress> all(List<URI> setting) {
        return uris(setting).stream().map(ManagementAddress::of).toList();
    }

    private static ManagementAddress of(URI uri) {
        var parts = FORM.matcher(uri.toString());
        if (!parts.matches()) {
            throw invalid("has another form");
        }
        String scheme = parts.group("scheme").toLowerCase(Locale.ROOT);
        String host = parts.group("host");
        if (scheme.equals("https") && host.contains("_")) {
            throw new IllegalArgumentException(("%s has the HTTPS host %s, but Java cannot verify a certificate for a"
                            + " name with an underscore. Use another name of that host")
                    .formatted(SETTING, host));
        }
        String port = Optional.ofNullable(parts.group("port")).orElse("");
        if (port.length() > 1 && Integer.parseInt(port.substring(1)) > 65_535) {
            throw invalid("has a port above 65535");
        }
        String prefix = Optional.ofNullable(parts.group("prefix")).orElse("");
        return new ManagementAddress(
                URI.create(URI.create(scheme + "://" + host + port + prefix).toASCIIString()),
                Optional.ofNullable(parts.group("login"))
                        .map(login -> login.split(":", 2))
                        .filter(login -> login.length == 2)
                        .map(login -> new Login(decoded(login[0]), decoded(login[1]))));
    }

    private static URI parse(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw invalid("is not a URI (%s)".formatted(e.getReason()));
        }
    }

    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(("%s must have the form http[s]://[user:password@]host[:port][/prefix],"
                        + " but an entry %s. Percent-encode special characters in the password, such as %%2F for /")
                .formatted(SETTING, problem));
    }

    /** A plus sign is a space only in forms. */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    /** Returns what precedes {@code /api}, without a login. */
    public URI base() {
        return base;
    }

    Optional<Login> login() {
        return login;
    }
}
