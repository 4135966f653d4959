package dev.warren.system.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.TestTool;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.Secrets;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site.Extras;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Against Kubernetes' own API server, with the one right that the manual names. The test writes the slices that a
 * controller would; nobody calls their address.
 *
 * <p>{@code -Dwarren.control-plane} names a folder with {@code kube-apiserver} and {@code etcd}.
 */
@ExtendWith(SharedRig.class)
@EnabledIfSystemProperty(
        named = KubernetesRegistryIT.PROGRAMS,
        matches = ".+",
        disabledReason = "it needs kube-apiserver and etcd")
@Tag("slow")
class KubernetesRegistryIT extends RegistryContract {

    static final String PROGRAMS = "warren.control-plane";

    @TempDir
    Path folder;

    private final List<Process> servers = new ArrayList<>();
    private final int port = Ports.anyFree();
    private final String administrator = Secrets.newPassword();
    private ServiceProcess door;

    @BeforeEach
    void start(Rig system) throws Exception {
        var tls = new Certificates(folder.resolve("tls")).make("ip:127.0.0.1", Duration.ZERO);
        String token = Secrets.newPassword();
        Files.copy(tls.authority(), folder.resolve("ca.crt"));
        Files.copy(tls.server(), folder.resolve("key.pem"));
        Files.writeString(folder.resolve("token"), token);
        Files.writeString(folder.resolve("namespace"), "default");
        Files.writeString(
                folder.resolve("users"), "%s,admin,1,system:masters\n%s,edge,2\n".formatted(administrator, token));
        String store = "http://127.0.0.1:" + Ports.anyFree();
        serve("etcd --listen-client-urls=%s --advertise-client-urls=%s --listen-peer-urls=http://127.0.0.1:%s"
                .formatted(store, store, Ports.anyFree()));
        serve("""
        kube-apiserver --etcd-servers=%s --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=%s
        --endpoint-reconciler-type=none --authorization-mode=RBAC --token-auth-file=users --cert-dir=.
        --tls-cert-file=key.pem --tls-private-key-file=key.pem --service-account-issuer=test
        --service-account-key-file=key.pem --service-account-signing-key-file=key.pem""".formatted(store, port));
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> kubectl("create role edge --verb=list --resource=endpointslices.discovery.k8s.io"));
        kubectl("create rolebinding edge --role=edge --user=edge");
        door = system.add("order-service");
        door.launch(new Extras(
                List.of(),
                Map.of(
                        "WARREN_KUBERNETES_SELECTOR",
                        "warren=routed",
                        "WARREN_KUBERNETES_API",
                        "https://127.0.0.1:" + port,
                        "WARREN_KUBERNETES_ACCOUNT",
                        folder.toString(),
                        "WARREN_KUBERNETES_INTERVAL",
                        "200ms")));
        door.awaitReady();
    }

    @AfterEach
    void end(Rig system) {
        if (door != null) {
            system.remove(door);
        }
        servers.forEach(it -> it.destroyForcibly().onExit().join());
    }

    private void serve(String command) throws IOException {
        String[] words = command.split("\\s+");
        File log = new File("target", words[0] + ".log");
        words[0] = Path.of(System.getProperty(PROGRAMS), words[0]).toString();
        servers.add(new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log)
                .start());
    }

    private void kubectl(String command) {
        String words =
                "--kubeconfig=/dev/null --cache-dir=%s --server=https://127.0.0.1:%s --certificate-authority=%s --token=%s %s"
                        .formatted(folder, port, folder.resolve("ca.crt"), administrator, command);
        var outcome = Command.of(TestTool.KUBECTL.orLeaveOut().toString(), words.split(" "))
                .run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }

    @Override
    ServiceProcess door() {
        return door;
    }

    @Override
    void appears(int at, boolean ready) throws IOException {
        kubectl("apply --validate=false -f "
                + Files.writeString(folder.resolve("slice.yaml"), """
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata:
          name: depot-%s
          labels: {warren: routed, kubernetes.io/service-name: depot, app.kubernetes.io/version: "1.2"}
        addressType: IPv4
        ports: [{name: metrics, port: 9}, {name: http, port: %s}]
        endpoints:
          - {addresses: [192.0.2.1], conditions: {ready: %s}}
          - {addresses: [192.0.2.2], conditions: {ready: false, terminating: true}}
        """.formatted(at, at, ready)));
    }

    @Override
    void goes(int at) {
        kubectl("delete endpointslice depot-" + at);
    }
}
