package dev.warren.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.kubernetes.Network.Host;
import dev.warren.system.kubernetes.Network.Peer;
import dev.warren.system.kubernetes.Network.Pod;
import dev.warren.system.rig.NeedsNoSystem;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policies allow the connections that the manual promises. Public hosts have addresses reserved for documentation. */
@NeedsNoSystem
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class NetworkPoliciesIT {

    private static final String NAME = "app.kubernetes.io/name";

    private final Manifests production = Manifests.read(Kubectl.kustomize("production"));
    private final Network network = new Network(production.all(NetworkPolicy.class));

    NetworkPoliciesIT() throws IOException {}

    @ParameterizedTest
    @CsvSource(textBlock = """
            services,                  services,      TCP, 8080
            services,                  kube-dns,      UDP, 53
            services,                  kube-dns,      TCP, 53
            services,                  rabbitmq,      TCP, 5672
            services,                  rabbitmq,      TCP, 5671
            services,                  rabbitmq,      TCP, 15672
            services,                  rabbitmq,      TCP, 15671
            services,                  postgres,      TCP, 5432
            setup,                     rabbitmq,      TCP, 15672
            setup,                     rabbitmq,      TCP, 15671
            setup,                     postgres,      TCP, 5432
            rabbitmq,                  rabbitmq,      TCP, 25672
            rabbitmq-cluster-operator, rabbitmq,      TCP, 15672
            rabbitmq-cluster-operator, rabbitmq,      TCP, 15671
            cloudnative-pg,            postgres,      TCP, 8000
            ingress,                   order-service, TCP, 8080
            payment-service,           203.0.113.1,   TCP, 443
            payment-service,           2001:db8::1,   TCP, 443
            notification-service,      203.0.113.1,   TCP, 25
            notification-service,      203.0.113.1,   TCP, 465
            notification-service,      203.0.113.1,   TCP, 587
            """)
    void a_needed_connection_is_allowed(String from, String to, String protocol, int port) {
        assertThat(results(network, from, to, protocol, port)).containsOnly(true);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            order-service,        203.0.113.1,     443
            user-service,         203.0.113.1,     443
            notification-service, 203.0.113.1,     443
            payment-service,      203.0.113.1,     25
            payment-service,      10.0.0.1,        443
            payment-service,      172.31.0.1,      443
            payment-service,      169.254.0.1,     443
            payment-service,      fd00::1,         443
            services,             203.0.113.1,     8080
            services,             rabbitmq,        25672
            ingress,              payment-service, 8080
            ingress,              rabbitmq,        5671
            ingress,              postgres,        5432
            """)
    void another_connection_is_denied(String from, String to, int port) {
        assertThat(results(network, from, to, "TCP", port)).containsOnly(false);
    }

    @Test
    void the_example_in_the_manual_adds_monitoring() throws IOException {
        String page = Files.readString(Path.of("../../docs/operations/deployment.md"));
        String example = page.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
        var policies = new ArrayList<>(network.policies());
        policies.addAll(Manifests.read(example).all(NetworkPolicy.class));
        var extended = new Network(policies);

        assertThat(results(network, "services", "monitoring", "TCP", 4318)).containsOnly(false);
        assertThat(results(extended, "services", "monitoring", "TCP", 4318)).containsOnly(true);
        assertThat(results(extended, "monitoring", "services", "TCP", 8080)).containsOnly(true);
    }

    private List<Boolean> results(Network rules, String from, String to, String protocol, int port) {
        return peers(from).stream()
                .flatMap(source -> peers(to).stream().map(target -> rules.allows(source, target, protocol, port)))
                .toList();
    }

    private List<Peer> peers(String name) {
        return name.equals("services")
                ? KubernetesIT.services().stream().map(this::peer).toList()
                : List.of(peer(name));
    }

    private Peer peer(String name) {
        if (KubernetesIT.services().contains(name)) {
            var template = production.named(name, Deployment.class).getSpec().getTemplate();
            return new Pod(Network.NAMESPACE, template.getMetadata().getLabels());
        }
        return switch (name) {
            case "setup" -> {
                var template = production.named(name, Job.class).getSpec().getTemplate();
                yield new Pod(Network.NAMESPACE, template.getMetadata().getLabels());
            }
            case "rabbitmq" -> new Pod(Network.NAMESPACE, Map.of(NAME, name));
            case "postgres" -> new Pod(Network.NAMESPACE, Map.of("cnpg.io/cluster", name));
            case "kube-dns", "ingress", "monitoring", "rabbitmq-cluster-operator", "cloudnative-pg" ->
                new Pod(name, Map.of(NAME, name));
            default -> new Host(name);
        };
    }
}
