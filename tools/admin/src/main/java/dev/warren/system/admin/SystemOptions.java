package dev.warren.system.admin;

import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.http.ServiceCalls;
import dev.warren.system.shop.Containers;
import dev.warren.system.shop.LocalShop;
import dev.warren.system.shop.Service;
import dev.warren.system.shop.ToolsContainer;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that select the running system for a command. */
public final class SystemOptions {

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
    public boolean isCompose() {
        return compose || ToolsContainer.current().isPresent();
    }

    public LiveSystem live() {
        return isCompose() ? containers(Service.ALL) : LocalShop.get().live();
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
            ServiceCalls.done(() -> system.edge(needed.getFirst().label()).get("/services"));
        }
        return system;
    }

    /** Returns the containers for a command that needs only their broker, which works while a service is down. */
    LiveSystem brokerOfContainers() {
        return ToolsContainer.current().map(Containers::live).orElseGet(this::live);
    }

    /** Returns a client for order-service, which is the shop's gateway. */
    Edge gateway() {
        return edge(Service.ORDER);
    }

    Edge edge(Service service) {
        return isCompose()
                ? containers(List.of(service)).edge(service.label())
                : LocalShop.get().edge(service);
    }
}
