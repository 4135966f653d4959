package dev.warren.system.commands;

import dev.warren.fixtures.Together;
import dev.warren.local.internal.system.Folders;
import dev.warren.system.admin.Confirmation;
import dev.warren.system.launcher.CacheWriter;
import dev.warren.system.launcher.CommandLock;
import dev.warren.system.launcher.ContainerBroker;
import dev.warren.system.launcher.Handover;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Stops what {@code up} has started and nothing else: first the services, then the servers that they use. */
@Command(
        name = "down",
        description =
                "Stop everything that ./warren up started, and print the command that starts it as it was. Other processes are not affected.",
        footer = {
            "%nA background process may then write the ahead-of-time caches that make later"
                    + " starts faster. The next ./warren up waits for it, for up to three minutes."
        })
public final class Down implements Callable<Integer> {

    @Option(
            names = "--forget",
            description = "Also delete the local data, after a confirmation. The certificates in .warren/tls are kept.")
    private boolean forget;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final StateFile file = StateFile.of(home);
    private final Steps steps = new Steps();

    @Override
    public Integer call() throws IOException {
        if (forget && !yes) {
            Confirmation.require(
                    "Delete all orders, users, queues, passwords and logs in %s?".formatted(home.local()),
                    "nothing was stopped or deleted. To confirm, answer y or add --yes.");
        }
        try (CommandLock ignored = CommandLock.in(home)) {
            State state = file.read();
            PreviousStart previous;
            try {
                previous = forget ? PreviousStart.NONE : PreviousStart.load(home);
            } finally {
                stopAll(state);
                LaunchSettings.delete(home);
            }
            state.all().stream().filter(parts.services()::isOutside).forEach(it -> reportIfStillRunning(it, state));
            Folders.delete(home.ide());
            if (forget) {
                deleteData(home);
            } else if (Files.exists(PreviousStart.file(home))) {
                System.out.println("To start it as it was:\n" + previous.instructions());
            }
            return 0;
        }
    }

    private void reportIfStillRunning(Service service, State state) {
        new Handover(home, service)
                .process(state.ports())
                .ifPresent(it -> System.out.printf("%s still runs in your IDE, as %s.%n", service.label(), it));
    }

    /** The system must be stopped. */
    static void deleteData(Home home) {
        StateFile.of(home).delete();
        new ContainerBroker(home).deleteData();
        List.of(
                        home.broker(),
                        home.postgres(),
                        home.secrets(),
                        home.logs(),
                        home.settings(),
                        PreviousStart.file(home),
                        new StripePart(home).folder())
                .forEach(Folders::delete);

        System.out.println("Deleted the local data in " + home.local());
        if (Files.exists(home.certificates().folder())) {
            System.out.println("The certificates in " + home.certificates().folder()
                    + " were kept, because a browser may already trust them.");
        }
    }

    private void stopAll(State state) {
        if (!parts.anythingRuns(state)) {
            file.delete();
            System.out.println("Warren is not running.");
            return;
        }
        // --forget keeps the caches, because they belong to the build.
        List<Service> recorded = parts.services().recording(state);
        stopServices(state);
        if (!recorded.isEmpty()) {
            new CacheWriter(home).start(state, recorded);
        }
        stopServers(state);
        file.delete();
        if (!recorded.isEmpty()) {
            steps.step(
                    "AOT caches", () -> "written in the background within a minute, once per build, for faster starts");
        }
        System.out.println("Warren is down.");
    }

    private void stopServices(State state) {
        var stops = new LinkedHashMap<String, BooleanSupplier>();
        state.instances().stream()
                .filter(state::runs)
                .forEach(it -> stops.put(it.label(), () -> parts.services().shutDown(it, state)));
        if (!stops.isEmpty()) {
            steps.step("services", () -> "stopped" + stopTogether(stops));
        }
    }

    /** They do not depend on each other, so they stop at the same time. */
    private void stopServers(State state) {
        var stops = new LinkedHashMap<String, BooleanSupplier>();
        parts.stripe().running().ifPresent(it -> stops.put(StripePart.NAME, () -> StripePart.stop(it)));
        if (state.startedMail() != null && parts.mail().isRunning(state.mail())) {
            stops.put("mail sink", () -> parts.mail().stop(state.mail()));
        }
        if (parts.database().isOursRunning()) {
            stops.put("database", parts.database()::stop);
        }
        if (parts.broker().isOursRunning()) {
            stops.put("broker", parts.broker()::stop);
        } else if (state.startedBroker() != null && !state.broker().isOurs()) {
            System.out.println("  The broker was left running, because ./warren up did not start it.");
        }
        if (!stops.isEmpty()) {
            steps.step("servers", () -> String.join(", ", stops.keySet()) + " stopped" + stopTogether(stops));
        }
    }

    /**
     * Returns a clause that names the killed components, or an empty text.
     *
     * @param stops by name; each returns false if it had to kill its component
     */
    static String stopTogether(Map<String, BooleanSupplier> stops) {
        var killed = new ConcurrentSkipListSet<String>();
        Together.run(stops.entrySet().stream().map(stop -> () -> {
            if (!stop.getValue().getAsBoolean()) {
                killed.add(stop.getKey());
            }
        }));
        return killed.isEmpty() ? "" : "; killed after the shutdown timeout: " + String.join(", ", killed);
    }
}
