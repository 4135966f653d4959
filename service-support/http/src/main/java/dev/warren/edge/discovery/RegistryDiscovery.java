package dev.warren.edge.discovery;

import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Instance.State;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.discovery.DiscoveryClient;
import io.micronaut.discovery.ServiceInstance;
import io.micronaut.discovery.exceptions.NoAvailableServiceException;
import io.micronaut.health.HealthStatus;
import io.micronaut.http.client.LoadBalancer;
import io.micronaut.http.client.loadbalance.DiscoveryClientLoadBalancerFactory;
import jakarta.inject.Singleton;
import java.util.List;
import org.reactivestreams.Publisher;

/** Tells Micronaut what the registry knows, so that {@code @Client("some-service")} finds its instances. Never blocks. */
@Singleton
final class RegistryDiscovery implements DiscoveryClient {

    private final Instances instances;
    private final Addresses addresses;

    RegistryDiscovery(Instances instances, Addresses addresses) {
        this.instances = instances;
        this.addresses = addresses;
    }

    @Override
    public Publisher<List<ServiceInstance>> getInstances(String service) {
        return Publishers.just(instances.of(service).stream().map(this::known).toList());
    }

    @Override
    public Publisher<List<String>> getServiceIds() {
        return Publishers.just(
                instances.all().stream().map(Instance::service).distinct().toList());
    }

    ServiceInstance known(Instance instance) {
        return ServiceInstance.builder(instance.service(), addresses.of(instance))
                .instanceId(instance.id().toString())
                .status(instance.state() == State.UP ? HealthStatus.UP : HealthStatus.UNKNOWN)
                .build();
    }

    @Override
    public String getDescription() {
        return "registry";
    }

    @Override
    public void close() {
        // Messaging closes the registry.
    }

    /** Lets Micronaut's own clients choose instances as the gateway does. */
    @Singleton
    @Replaces(DiscoveryClientLoadBalancerFactory.class)
    static final class BalancedClients extends DiscoveryClientLoadBalancerFactory {

        private final RegistryDiscovery discovery;
        private final Instances instances;

        BalancedClients(RegistryDiscovery discovery, Instances instances) {
            super(discovery);
            this.discovery = discovery;
            this.instances = instances;
        }

        @Override
        public LoadBalancer create(String service) {
            return asked -> choose(service);
        }

        private Publisher<ServiceInstance> choose(String service) {
            return instances
                    .next(service, instance -> true)
                    .map(discovery::known)
                    .map(Publishers::just)
                    .orElseGet(() -> Publishers.just(new NoAvailableServiceException(service)));
        }
    }
}
