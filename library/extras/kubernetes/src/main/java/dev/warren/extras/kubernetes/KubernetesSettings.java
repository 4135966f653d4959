package dev.warren.extras.kubernetes;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import java.net.URI;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Finding instances in Kubernetes, under {@code warren.kubernetes}.
 *
 * @param selector of the Services whose endpoints are instances, such as {@code warren=routed}; without one Kubernetes is not asked
 * @param api its API server
 * @param account the folder with {@code token}, {@code ca.crt} and {@code namespace}
 * @param interval how often it is asked, 100 ms to 1 min
 */
@ConfigurationProperties("warren.kubernetes")
@API(status = INTERNAL)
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
