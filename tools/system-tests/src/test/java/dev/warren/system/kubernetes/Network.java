package dev.warren.system.kubernetes;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.IPBlock;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Evaluates the network policies of the namespace {@code warren} as Kubernetes specifies them. Opens no connection. */
@NullMarked
record Network(List<NetworkPolicy> policies) {

    static final String NAMESPACE = "warren";

    sealed interface Peer {}

    record Pod(String namespace, Map<String, String> labels) implements Peer {}

    /** @param address an IP address outside the cluster, never a host name */
    record Host(String address) implements Peer {}

    boolean allows(Peer from, Peer to, String protocol, int port) {
        List<NetworkPolicySpec> egress = isolating(from, "Egress");
        List<NetworkPolicySpec> ingress = isolating(to, "Ingress");
        boolean leaves = egress.isEmpty()
                || egress.stream()
                        .flatMap(policy -> policy.getEgress().stream())
                        .anyMatch(rule -> includes(rule.getTo(), to) && includes(rule.getPorts(), protocol, port));
        boolean arrives = ingress.isEmpty()
                || ingress.stream()
                        .flatMap(policy -> policy.getIngress().stream())
                        .anyMatch(rule -> includes(rule.getFrom(), from) && includes(rule.getPorts(), protocol, port));
        return leaves && arrives;
    }

    private List<NetworkPolicySpec> isolating(Peer peer, String direction) {
        return policies.stream()
                .map(NetworkPolicy::getSpec)
                .filter(policy -> peer instanceof Pod pod
                        && pod.namespace().equals(NAMESPACE)
                        && selects(policy.getPodSelector(), pod.labels()))
                .filter(policy -> directions(policy).contains(direction))
                .toList();
    }

    private static List<String> directions(NetworkPolicySpec policy) {
        if (!policy.getPolicyTypes().isEmpty()) {
            return policy.getPolicyTypes();
        }
        return policy.getEgress().isEmpty() ? List.of("Ingress") : List.of("Ingress", "Egress");
    }

    private static boolean includes(List<NetworkPolicyPort> ports, String protocol, int port) {
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(it -> it.getPort().getIntVal() == port
                                && Objects.requireNonNullElse(it.getProtocol(), "TCP")
                                        .equals(protocol));
    }

    private static boolean includes(List<NetworkPolicyPeer> allowed, Peer peer) {
        return allowed.isEmpty()
                || allowed.stream().anyMatch(it -> switch (peer) {
                    case Host host -> it.getIpBlock() != null && includes(it.getIpBlock(), host);
                    case Pod pod -> it.getIpBlock() == null && includes(it, pod);
                });
    }

    private static boolean includes(NetworkPolicyPeer allowed, Pod pod) {
        boolean inNamespace = allowed.getNamespaceSelector() == null
                ? pod.namespace().equals(NAMESPACE)
                : selects(allowed.getNamespaceSelector(), Map.of("kubernetes.io/metadata.name", pod.namespace()));
        return inNamespace && (allowed.getPodSelector() == null || selects(allowed.getPodSelector(), pod.labels()));
    }

    private static boolean includes(IPBlock block, Host host) {
        return includes(block.getCidr(), host) && block.getExcept().stream().noneMatch(cidr -> includes(cidr, host));
    }

    private static boolean includes(String cidr, Host host) {
        String[] parts = cidr.split("/", 2);
        byte[] block = bytes(parts[0]);
        byte[] address = bytes(host.address());
        int hostBits = Byte.SIZE * block.length - Integer.parseInt(parts[1]);
        return block.length == address.length
                && new BigInteger(1, block).xor(new BigInteger(1, address)).bitLength() <= hostBits;
    }

    private static byte[] bytes(String address) {
        try {
            return InetAddress.getByName(address).getAddress();
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean selects(LabelSelector selector, Map<String, String> labels) {
        if (!selector.getMatchExpressions().isEmpty()) {
            throw new IllegalArgumentException("Only matchLabels is evaluated, but the selector was " + selector);
        }
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet());
    }
}
