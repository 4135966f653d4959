package dev.warren.system.commands;

import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.launcher.Asking;
import dev.warren.system.launcher.Containers;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Running;
import dev.warren.system.launcher.Service;
import dev.warren.system.launcher.ToolsContainer;
import dev.warren.system.load.Edge;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Which running system a command is about. */
final class Which {

    @Option(
            names = "--compose",
            description = "Use the Docker Compose system instead of the one started by ./warren up.")
    private boolean compose;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    boolean hasComposeOption() {
        return compose;
    }

    /** Returns whether the system runs in containers, which it always does for the tools container. */
    boolean isCompose() {
        return compose || ToolsContainer.current().isPresent();
    }

    LiveSystem live() {
        return isCompose() ? containers(Service.ALL) : Running.in(Home.here()).live();
    }

    /** Waits only for the services that are needed, because an operator asks about orders while another is down. */
    private LiveSystem containers(List<Service> needed) {
        Containers containers = Containers.here();
        containers.awaitReady(
                needed,
                starting -> command.commandLine()
                        .getErr()
                        .println("Waiting for " + String.join(", ", starting) + " to become ready"));
        LiveSystem system = containers.live();
        if (ToolsContainer.current().isPresent()) {
            // The token may come from a file or an issuer, and a check would report its refusal as missing data.
            Asking.done(() -> system.edge(needed.getFirst().label()).get("/services"));
        }
        return system;
    }

    /** Returns the containers for a command that needs only their broker, which works while a service is down. */
    LiveSystem brokerOfContainers() {
        return ToolsContainer.current().map(Containers::live).orElseGet(this::live);
    }

    /** The front door, as long as order-service runs. */
    Edge door() {
        return edge(Service.ORDER);
    }

    Edge edge(Service service) {
        return isCompose()
                ? containers(List.of(service)).edge(service.label())
                : Running.partlyIn(Home.here()).edge(service);
    }
}
