package dev.warren.edge.security;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Access to the API from web pages of other origins (CORS), under {@code edge.cors}.
 *
 * @param allowedOrigins The comma-separated origins whose pages may call the API and open WebSockets, such as
 *     {@code https://shop.example.com}. Use the same value for every service. By default, no other origin is allowed.
 */
@ConfigurationProperties("edge.cors")
record CorsSettings(@Bindable(defaultValue = "") List<String> allowedOrigins) {

    private static final Pattern ORIGIN =
            Pattern.compile("(https?)://([a-z0-9_.-]+|\\[[0-9a-f:]+])(?::([1-9][0-9]{0,4}))?/?");
    private static final int LAST_PORT = 65_535;

    CorsSettings {
        allowedOrigins = allowedOrigins.stream()
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .map(CorsSettings::asBrowsersSendIt)
                .toList();
    }

    /** In lower case, without a trailing slash and without the scheme's default port. */
    private static String asBrowsersSendIt(String origin) {
        Matcher parts = ORIGIN.matcher(origin.toLowerCase(Locale.ROOT));
        if (!parts.matches() || (parts.group(3) != null && Integer.parseInt(parts.group(3)) > LAST_PORT)) {
            throw new ConfigurationException(
                    ("CORS_ORIGINS: The setting edge.cors.allowed-origins must contain origins without a path or"
                                    + " wildcard, such as https://shop.example.com or http://localhost:3000, but one"
                                    + " was \"%s\"")
                            .formatted(origin));
        }
        String port = parts.group(3);
        boolean isDefaultPort = port == null || port.equals(parts.group(1).equals("https") ? "443" : "80");
        return parts.group(1) + "://" + parts.group(2) + (isDefaultPort ? "" : ":" + port);
    }
}
