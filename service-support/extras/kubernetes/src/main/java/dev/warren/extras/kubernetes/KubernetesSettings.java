package dev.warren.extras.kubernetes;

import dev.warren.internal.support.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import java.net.URI;
import java.time.Duration;

/**
 * Service discovery through the Kubernetes API, under {@code warren.kubernetes}.
 *
 * @param selector The label selector of the Services to discover, such as {@code warren=routed}. If it is not set,
 *     Kubernetes discovery is off.
 * @param api The URL of the Kubernetes API server.
 * @param account The service account directory, which contains {@code token}, {@code ca.crt} and {@code namespace}.
 * @param interval How often the API server is polled, 100 ms to 1 min.
 */
@ConfigurationProperties("warren.kubernetes")
public record KubernetesSettings(
        @Nullable String selector,

        @Bindable(defaultValue = "https://kubernetes.default.svc")
        URI api,

        @Bindable(defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount")
        String account,

        @Bindable(defaultValue = "2s") Duration interval) {

    public KubernetesSettings {
        Settings.between("warren.kubernetes.interval", interval, Duration.ofMillis(100), Duration.ofMinutes(1));
    }
}
