package dev.warren.notifications.webhook;

import dev.warren.extras.webhooks.Signer;
import dev.warren.extras.webhooks.WebhookEndpoint;
import dev.warren.messaging.Settings;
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
 * A receiver that gets all notifications in place of the mail server, under {@code notifications.webhook}.
 *
 * @param url where they are posted; without it they are mailed
 * @param secret {@code whsec_} and 24 to 64 bytes in Base64; several, separated by spaces, while one replaces another
 * @param timeout for a whole attempt, 100 ms to 5 min
 * @param allowHttp whether names and addresses may go unencrypted to another machine
 */
@ConfigurationProperties("notifications.webhook")
record WebhookSettings(
        @Nullable String url,
        @Nullable String secret,
        @Bindable(defaultValue = "20s") Duration timeout,
        @Bindable(defaultValue = "false") boolean allowHttp) {

    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    WebhookSettings {
        Settings.between("notifications.webhook.timeout", timeout, Duration.ofMillis(100), Duration.ofMinutes(5));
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
            throw wrong("cannot be read: " + e.getReason());
        }
        if (!url.matches("https?://.*") || uri.getHost() == null || uri.getPort() > 65_535) {
            throw wrong(
                    "has the scheme %s, host %s and port %s".formatted(uri.getScheme(), uri.getHost(), uri.getPort()));
        }
        if (uri.getUserInfo() != null) {
            throw wrong("has a login, which would not be sent");
        }
        if (url.startsWith("http:")
                && !allowHttp
                && !LOOPBACK.matcher(uri.getHost()).matches()) {
            throw wrong("is http to %s; within a network that you trust, set notifications.webhook.allow-http"
                    .formatted(uri.getHost()));
        }
    }

    /** Without the URL, which may hold a token. */
    private static ConfigurationException wrong(String how) {
        return new ConfigurationException(
                "WEBHOOK_URL: notifications.webhook.url must be https://host/path but " + how);
    }

    @Override
    public String toString() {
        return "WebhookSettings[timeout=" + timeout + "]";
    }
}
