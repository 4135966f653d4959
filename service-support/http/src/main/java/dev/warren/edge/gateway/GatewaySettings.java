package dev.warren.edge.gateway;

import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Request forwarding by the gateway, under {@code warren.gateway}.
 *
 * @param timeout How long the gateway waits for a response to start, including all retries, 100 ms to 10 min. A client
 *     can request a shorter timeout.
 * @param tryTimeout How long the gateway waits for one instance when it can retry on another, from 10 ms up to
 *     {@code timeout}.
 * @param routes Routing rules that take precedence over the routes that instances announce, such as
 *     {@code path=/files to=storage max-upload=10GB}.
 */
@ConfigurationProperties("warren.gateway")
record GatewaySettings(
        @Bindable(defaultValue = "10s") Duration timeout,
        @Bindable(defaultValue = "3s") Duration tryTimeout,
        @Nullable List<String> routes) {

    GatewaySettings {
        Settings.between("warren.gateway.timeout", timeout, Duration.ofMillis(100), Duration.ofMinutes(10));
        Settings.between("warren.gateway.try-timeout", tryTimeout, Duration.ofMillis(10), timeout);
        Rule.all(routes);
    }
}
