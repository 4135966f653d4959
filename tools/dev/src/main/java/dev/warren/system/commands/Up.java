package dev.warren.system.commands;

import dev.warren.local.Certificates;
import dev.warren.local.Folders;
import dev.warren.local.LocalException;
import dev.warren.local.PrivateFile;
import dev.warren.system.launcher.ChosenPorts;
import dev.warren.system.launcher.Guests;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.OneAtATime;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.Scale;
import dev.warren.system.launcher.Service;
import dev.warren.system.launcher.ServiceBuild;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts what does not run yet. When it fails or is interrupted, everything that it has started is stopped again; what ran
 * before is left alone. If it restarts services of a running system, each one that can start is left running.
 */
@Command(
        name = "up",
        description = "Start all components that are not running yet, and print their addresses. A running service is"
                + " restarted if the environment changes one of its settings.")
public final class Up implements Callable<Integer> {

    @Option(
            names = "--fresh",
            description = "Delete the local data before starting, like down --forget. If Warren is"
                    + " running, run ./warren down first.")
    private boolean fresh;

    @Option(
            names = "--secure",
            description = "Require access tokens for the HTTP API. Create them with ./warren token.")
    private boolean secure;

    @Option(
            names = "--tls",
            description =
                    "Use TLS for all connections, with certificates from a locally generated certificate authority.")
    private boolean tls;

    @Option(
            names = "--cluster",
            description = "Run the broker as a three-node cluster that tolerates the failure of one node. Stays"
                    + " in effect until --fresh.")
    private boolean cluster;

    @Option(
            names = "--stripe",
            description = "Use a fake Stripe server instead of the simulated payment provider. Stays in"
                    + " effect until --fresh.")
    private boolean stripe;

    @Option(
            names = "--scale",
            paramLabel = "SERVICE=N",
            description = "Set the number of instances of a service, for example payment-service=3."
                    + " Instances are started or stopped to match, and additional ones use free"
                    + " ports. Can be repeated. Stays in effect until you change it or run ./warren"
                    + " down.")
    private Map<String, Integer> scale = Map.of();

    @Option(
            names = "--with",
            paramLabel = "FOLDER",
            description = "Also build and start the custom service in this folder, on the next port after the other"
                    + " services. Can be repeated. The service is part of the system until ./warren"
                    + " down.")
    private List<Path> with = List.of();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port of order-service and the live page (default: 8080). The other services use the"
                    + " next ports. Stays in effect until ./warren down.")
    private @Nullable Integer port;

    @Option(
            names = "--smtp-port",
            paramLabel = "PORT",
            description = "The test mail server's SMTP port (default: 1025), until ./warren down.")
    private @Nullable Integer smtpPort;

    @Option(
            names = "--mailbox-port",
            paramLabel = "PORT",
            description = "The test mail server's HTTP port (default: 8025), until ./warren down.")
    private @Nullable Integer mailboxPort;

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final StateFile file = StateFile.of(home);
    private final Steps steps = new Steps();

    @Override
    public Integer call() {
        OneAtATime turn = OneAtATime.in(home);
        try {
            State before = file.read();
            ChosenPorts ports = (fresh ? ChosenPorts.DEFAULT : before.ports()).with(port, smtpPort, mailboxPort);
            // Before --fresh deletes anything. The custom services are known only after their build.
            ports.requireValid(Service.ALL);
            if (fresh) {
                empty(before);
                before = State.NOTHING;
            }
            if (!parts.anythingRuns(before)) {
                // The system may have stopped without down, as in a reboot.
                PreviousStart.record(home, before);
            }
            Optional<PreviousStart> previous = PreviousStart.read(home);
            if (stripe && !parts.stripe().isWanted()) {
                if (parts.anythingRuns(before)) {
                    throw new LocalException(
                            "STILL_RUNNING", "Warren is already running without --stripe. Run ./warren down first.");
                }
                PrivateFile.createFolders(parts.stripe().folder());
            }
            if (cluster) {
                parts.broker().becomeCluster();
            }
            if (before.equals(State.NOTHING)) {
                before = new State(null, null, null, Map.of(), List.of(), secure, tls, ports);
            } else if (secure && !before.secured()) {
                throw new LocalException(
                        "RUNS_UNSECURED", "Warren is already running without --secure. Run ./warren down first.");
            } else if (tls && !before.tls()) {
                throw new LocalException(
                        "RUNS_WITHOUT_TLS", "Warren is already running without --tls. Run ./warren down first.");
            }
            if (!parts.anythingRuns(before)) {
                Folders.delete(home.ide());
            }
            if (!ports.equals(before.ports()) && parts.usesPortsOf(before)) {
                throw new LocalException(
                        "STILL_RUNNING",
                        "Warren is already running with %s. To use other ports, run ./warren down first."
                                .formatted(before.ports().asOptions()));
            }
            buildUnlessRunning(before);
            List<Service> guests = Guests.of(before.guests(), with);
            State next = before.with(guests).with(ports);
            ports.requireValid(next.all());
            new Certification(home, steps).prepare(before.tls(), parts.anythingRuns(before));
            before.trustHere(home);
            Scale wanted = Scale.of(next).with(scale);
            int exitCode = new Launch(home, before, next, steps).up(wanted, fresh);
            if (exitCode != Launch.INTERRUPTED) {
                Set<String> variables = LaunchSettings.read(home)
                        .orElseThrow()
                        .overriddenBy(System.getenv())
                        .keySet();
                previous.flatMap(it -> it.warning(next, variables)).ifPresent(System.out::println);
            }
            return exitCode;
        } finally {
            turn.close();
        }
    }

    private void buildUnlessRunning(State before) {
        List<Path> running = before.instances().stream()
                .filter(it -> before.runs(it) || parts.services().isOutside(it.service()))
                .map(it -> it.service().described().folder())
                .toList();
        with.stream()
                .map(it -> it.toAbsolutePath().normalize())
                .filter(it -> !running.contains(it))
                .distinct()
                .forEach(new ServiceBuild(home, steps, System.getenv())::run);
    }

    private void empty(State before) {
        if (parts.anythingRuns(before)) {
            throw new LocalException(
                    "STILL_RUNNING",
                    "--fresh cannot delete the data while Warren is running. Run ./warren down first.");
        }
        Down.deleteData(home);
    }

    /** Gives broker and database their certificates, or takes them away, before they are started: what runs keeps what it has. */
    private record Certification(Home home, Steps steps) {

        private static final String THIS_MACHINE = "dns:localhost,ip:127.0.0.1,ip:::1";

        /** What is started today may run for so long. */
        private static final Duration AT_LEAST = Duration.ofDays(60);

        /** @throws LocalException {@code STILL_RUNNING} if that is encrypted and this is not to be, or the other way round */
        void prepare(boolean tls, boolean somethingRuns) {
            if (!somethingRuns) {
                Optional<Certificates> certificates = tls ? Optional.of(good()) : Optional.empty();
                Certificates.give(certificates, home.broker());
                Certificates.give(certificates, home.postgres());
            } else if (tls != Certificates.of(home.broker()).isPresent()) {
                throw new LocalException(
                        "STILL_RUNNING",
                        "a component from an earlier start is still running %s TLS. Run ./warren down first."
                                .formatted(tls ? "without" : "with"));
            }
        }

        private Certificates good() {
            Certificates certificates = home.certificates();
            if (!certificates.areGoodAt(Instant.now().plus(AT_LEAST))) {
                steps.step("certificates", () -> {
                    certificates.makeWithClient(THIS_MACHINE, Duration.ZERO);
                    return "created, valid for one year";
                });
            }
            return certificates;
        }
    }
}
