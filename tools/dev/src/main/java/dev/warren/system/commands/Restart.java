package dev.warren.system.commands;

import dev.warren.local.LocalException;
import dev.warren.system.launcher.Guests;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.OneAtATime;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.Service;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stops services gracefully, and starts them again. The servers keep running. */
@Command(
        name = "restart",
        description = "Restart the services with their latest build and the settings that they have. The shop's"
                + " services are built first, but a custom service is not.")
public final class Restart implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVICE",
            description = "The service, such as order-service, or one of its additional instances. The default is all"
                    + " services.")
    private @Nullable String name;

    @Override
    public Integer call() {
        Home home = Home.here();
        OneAtATime turn = OneAtATime.in(home);
        try {
            State before = StateFile.of(home).read();
            if (before.startedBroker() == null
                    || !Parts.of(home, System.getenv()).anythingRuns(before)) {
                throw new LocalException("NOT_RUNNING", "Warren is not running. Start it with ./warren up");
            }
            before.trustHere(home);
            // A new build of a custom service may consume or publish other events.
            List<Path> folders = selected(before).stream()
                    .map(Instance::service)
                    .filter(Service::isGuest)
                    .map(it -> it.described().folder())
                    .distinct()
                    .toList();
            List<Service> guests = Guests.of(before.guests(), folders);
            return new Launch(home, before, guests, new Steps()).restart(selected(before.with(guests)));
        } finally {
            turn.close();
        }
    }

    private List<Instance> selected(State state) {
        List<Instance> instances = state.instances().stream()
                .filter(it -> name == null
                        || name.equals(it.label())
                        || name.equals(it.service().label()))
                .toList();
        if (instances.isEmpty() && name != null) {
            throw new LocalException(
                    "NO_SUCH_SERVICE",
                    "the service must be one of %s but was %s"
                            .formatted(
                                    state.instances().stream()
                                            .map(Instance::label)
                                            .collect(Collectors.joining(", ")),
                                    name));
        }
        return instances;
    }
}
