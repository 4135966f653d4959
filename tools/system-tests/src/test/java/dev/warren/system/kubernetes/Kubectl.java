package dev.warren.system.kubernetes;

import dev.warren.fixtures.TestTool;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.nio.file.Path;

/** What everybody deploys to Kubernetes with; here it needs no cluster. Without it a test is left out. */
final class Kubectl {

    private static final Path FOLDER = Path.of("../../deploy/kubernetes");

    private Kubectl() {}

    /** The YAML that {@code apply -k} would send. Blocks half a second. */
    static String kustomize(String overlay) {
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
