package dev.warren.system.kubernetes;

import dev.warren.fixtures.TestTool;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What everybody deploys to Kubernetes with; here it needs no cluster. Without it a test is left out. */
final class Kubectl {

    private static final Path FOLDER = Path.of("../../deploy/kubernetes");

    private static final Map<String, String> BUILT = new ConcurrentHashMap<>();

    private Kubectl() {}

    /** The YAML that {@code apply -k} would send. The first call for an overlay blocks half a second. */
    static String kustomize(String overlay) {
        return BUILT.computeIfAbsent(overlay, Kubectl::build);
    }

    private static String build(String overlay) {
        String kubectl = TestTool.KUBECTL.orLeaveOut().toString();
        Outcome built = Command.of(kubectl, "kustomize", FOLDER.resolve(overlay).toString())
                .run();
        if (!built.succeeded()) {
            throw new LocalException(
                    "NOT_BUILT", "deploy/kubernetes/%s by %s: %s".formatted(overlay, kubectl, built.tail()));
        }
        return String.join("\n", built.lines());
    }
}
