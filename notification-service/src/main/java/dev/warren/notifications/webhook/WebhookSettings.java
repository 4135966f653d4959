package dev.warren.notifications.webhook;

import dev.warren.edge.support.Ranges;
import dev.warren.extras.webhooks.Signer;
import dev.warren.extras.webhooks.WebhookEndpoint;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A webhook that receives all notifications instead of the mail server, under {@code notifications.webhook}.
 *
 * @param url the URL to which notifications are posted; if unset, they are sent by email. Pending notifications go
 *     there too. Its certificate is verified with the JVM's trust store
 * @param secret the signing secret: {@code whsec_} followed by 24 to 64 bytes in Base64. To rotate it, list several
 *     secrets separated by spaces
 * @param timeout the timeout for one delivery attempt, 100 ms to 5 min
 * @param allowHttp whether the URL may use unencrypted HTTP to another machine; notifications contain names and email
 *     addresses
 */
@ConfigurationProperties("notifications.webhook")
record WebhookSettings(
        @Nullable String url,
        @Nullable String secret,
        @Bindable(defaultValue = "20s") Duration timeout,
        @Bindable(defaultValue = "false") boolean allowHttp) {

    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    WebhookSettings {
        Ranges.require("notifications.webhook.timeout", timeout, Duration.ofMillis(100), Duration.ofMinutes(5));
        url = url == null || url.isBlank() ? null : url;
        if (url != null) {
            check(url, allowHttp);
            signer(secret);
        }
    }

    WebhookEndpoint endpoint(Clock clock) {
        return new WebhookEndpoint(URI.create(Objects.requireNonNull(url)), signer(secret), timeout, clock);
    }

    private static Signer signer(@Nullable String secret) {
        return new Signer("notifications.webhook.secret", secret == null ? "" : secret);
    }

    private static void check(String url, boolean allowHttp) {
        URI uri;
        try {
            uri = new URI(url).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw wrong("cannot be parsed: " + e.getReason());
        }
        if (!url.matches("https?://.*") || uri.getHost() == null || uri.getPort() > 65_535) {
            throw wrong(
                    "has the scheme %s, host %s and port %s".formatted(uri.getScheme(), uri.getHost(), uri.getPort()));
        }
        if (uri.getUserInfo() != null) {
            throw wrong("contains a user name or password, which is not supported");
        }
        if (url.startsWith("http:")
                && !allowHttp
                && !LOOPBACK.matcher(uri.getHost()).matches()) {
            throw wrong(("uses unencrypted HTTP to %s; to allow that in a trusted network, set"
                            + " notifications.webhook.allow-http to true")
                    .formatted(uri.getHost()));
        }
    }

    /** Without the URL, which may hold a token. */
    private static ConfigurationException wrong(String how) {
        return new ConfigurationException(
                "WEBHOOK_URL: The setting notifications.webhook.url must be https://host/path but " + how);
    }

    @Override
    public String toString() {
        return "WebhookSettings[timeout=" + timeout + "]";
    }
}
