package dev.warren.system.commands;

import dev.warren.fixtures.DataOrigin;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.admin.Confirmation;
import dev.warren.system.launcher.AddedServices;
import dev.warren.system.launcher.Approvers;
import dev.warren.system.launcher.ChosenPorts;
import dev.warren.system.launcher.CommandLock;
import dev.warren.system.launcher.DefaultProvider;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.KeptPorts;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.LocalUpgrade;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.PreviousStart;
import dev.warren.system.launcher.Scale;
import dev.warren.system.launcher.ServiceBuild;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.launcher.UsedVhost;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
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
                + " restarted if the environment changes one of its settings. The options --secure, --tls and --with,"
                + " and the variable ORDERS_APPROVALS, stay with the data.",
        footer = UpHelp.FOOTER)
public final class Up implements Callable<Integer> {

    @Option(
            names = "--fresh",
            description = "Delete the local data before starting, like down --forget. If Warren is"
                    + " running, run ./warren down first.")
    private boolean fresh;

    @Option(
            names = "--yes",
            description = "Do not ask before deleting the used virtual host of a broker that ./warren up did not start."
                    + " New databases need an empty one.")
    private boolean yes;

    @Option(
            names = "--secure",
            description = "Require access tokens for the HTTP API. Create them with ./warren token. Stays in effect"
                    + " until --no-secure or --fresh.")
    private boolean secure;

    @Option(names = "--no-secure", description = "End --secure, so that every caller is an operator.")
    private boolean noSecure;

    @Option(
            names = "--tls",
            description = "Use TLS for all connections, with certificates from a locally generated certificate"
                    + " authority. Clients trust .warren/tls/authority.pem, and listeners present client.pem beside it."
                    + " A start in the last 60 days of their year replaces them. It needs a single broker node that this command"
                    + " starts outside Docker. Added services and the fake Stripe server keep plain HTTP."
                    + " Stays in effect until --no-tls or --fresh.")
    private boolean tls;

    @Option(names = "--no-tls", description = "End --tls.")
    private boolean noTls;

    @Option(
            names = "--cluster",
            description = "Run the broker as a three-node cluster that tolerates the failure of one node. It needs"
                    + " an installed or downloaded RabbitMQ. After ./warren down, an existing node becomes the first, and keeps its queues."
                    + " Stays in effect until --fresh.")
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
                    + " services. Can be repeated. The service is part of the system until --without"
                    + " or --fresh.")
    private List<Path> with = List.of();

    @Option(
            names = "--without",
            paramLabel = "NAME",
            description = "Stop this custom service, and remove it from the system and from the stored"
                    + " ORDERS_APPROVALS. Its database and its queue are kept. Can be repeated.")
    private List<String> without = List.of();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port of order-service and the live page (default: 8080, or a free one). The other"
                    + " services use the next ports. Stays in effect until ./warren down.")
    private @Nullable Integer port;

    @Option(
            names = "--smtp-port",
            paramLabel = "PORT",
            description = "The test mail server's SMTP port (default: 1025, or a free one), until ./warren down.")
    private @Nullable Integer smtpPort;

    @Option(
            names = "--mailbox-port",
            paramLabel = "PORT",
            description = "The test mail server's HTTP port (default: 8025, or a free one), until ./warren down.")
    private @Nullable Integer mailboxPort;

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final StateFile file = StateFile.of(home);
    private final Steps steps = new Steps();

    @Override
    public Integer call() throws IOException {
        LaunchSettings.refuseMisspelt(System.getenv());
        try (CommandLock ignored = CommandLock.in(home)) {
            new DataOrigin(home.local()).recordHere();
            State stored = file.read();
            boolean runs = parts.anythingRuns(stored);
            if (fresh && runs) {
                throw new LocalException(
                        "STILL_RUNNING",
                        "--fresh cannot delete the data while Warren is running. Run ./warren down first.");
            }
            PreviousStart previous = fresh ? PreviousStart.NONE : PreviousStart.load(home);
            State before = withOptions(fresh ? State.NOTHING : stored, runs, previous);
            checkPortOptions(before);
            Approvers.checkBeforeBuild(System.getenv(), previous, with, without);
            List<Service> guests = new AddedServices(previous.folders(home), before.guests())
                    .choose(with, without, folder -> buildUnlessRunning(folder, before));
            ChosenPorts ports = runs && parts.usesPortsOf(before) ? before.ports() : choosePorts(before.with(guests));
            State next = before.with(guests).with(ports);
            ports.requireValid(next.all());
            Scale wanted = Scale.of(next).with(scale);
            Map<String, String> environment = Approvers.environment(System.getenv(), previous, guests, without);
            boolean keepsSettings = runs && LaunchSettings.read(home).isPresent();
            if (next.secured() && !keepsSettings && !stripe && !parts.stripe().isWanted()) {
                DefaultProvider.requireChoiceAfterStripe(previous, environment);
            }
            if (!fresh) {
                new LocalUpgrade(home, previous).requireSettings(before, environment);
            }
            // Nothing is deleted before this point, so a refused command loses no data.
            prepareData(next, runs);
            before.trustHere(home);
            if (before.tls()) {
                // The upgrade's check may have loaded certificates that have been renewed since.
                SSLContext.setDefault(home.certificates().context());
            }
            return new Launch(home, before, next, environment, steps).up(wanted);
        }
    }

    /** Returns the state to start from. A system can have stopped without {@code down}, as in a reboot. */
    private State withOptions(State stored, boolean runs, PreviousStart previous) {
        boolean isFixed = runs && !stored.equals(State.NOTHING);
        boolean secured = choose("secure", secure, noSecure, previous.secured());
        boolean encrypted = choose("tls", tls, noTls, isFixed ? stored.tls() : previous.tls());
        if (!isFixed) {
            return stored.with(List.of()).withSecurity(secured, encrypted);
        }
        if (secured && !stored.secured()) {
            throw new LocalException(
                    "RUNS_UNSECURED",
                    "Warren is already running without --secure. Run ./warren down first."
                            + (secure ? "" : " To leave this secured shop open instead, add --no-secure."));
        }
        if (encrypted && !stored.tls()) {
            throw new LocalException(
                    "RUNS_WITHOUT_TLS", "Warren is already running without --tls. Run ./warren down first.");
        }
        if (secured != stored.secured() || encrypted != stored.tls()) {
            throw new LocalException(
                    "STILL_RUNNING",
                    "Warren is already running with %s. Run ./warren down first."
                            .formatted(secured != stored.secured() ? "--secure" : "--tls"));
        }
        return stored;
    }

    private static boolean choose(String option, boolean on, boolean off, boolean otherwise) {
        if (on && off) {
            throw new LocalException("BAD_OPTION", "give either --%s or --no-%1$s".formatted(option));
        }
        return on || (otherwise && !off);
    }

    private void checkPortOptions(State before) {
        ChosenPorts ports = before.ports().with(port, smtpPort, mailboxPort);
        // The custom services are known only after their build.
        ports.requireValid(Service.ALL);
        if (!ports.equals(before.ports()) && parts.usesPortsOf(before)) {
            throw new LocalException(
                    "STILL_RUNNING",
                    "Warren is already running with %s. To use other ports, run ./warren down first."
                            .formatted(before.ports().asOptions()));
        }
    }

    private ChosenPorts choosePorts(State stopped) {
        var kept = new KeptPorts(home);
        return new ChosenPorts(
                kept.firstService(port, stopped.ports(), stopped.all()),
                kept.smtp(smtpPort, stopped.ports()),
                kept.mailbox(mailboxPort, stopped.ports()));
    }

    private void buildUnlessRunning(Path folder, State before) {
        boolean runs = before.instances().stream()
                .filter(it -> before.runs(it) || parts.services().isOutside(it.service()))
                .anyMatch(it -> it.service().described().folder().equals(folder));
        if (!runs) {
            new ServiceBuild(home, steps, System.getenv()).run(folder);
        }
    }

    private void prepareData(State next, boolean runs) throws IOException {
        boolean needsLocalNode = next.tls() || cluster;
        // A running system may have external databases that only its stored settings name.
        boolean hasBroker = runs && next.startedBroker() != null;
        Optional<UsedVhost> used =
                !needsLocalNode && !hasBroker && (fresh || parts.database().isNew())
                        ? parts.broker().usedForeignVhost(fresh)
                        : Optional.empty();
        if (used.isPresent() && !yes) {
            Confirmation.require(
                    "New databases need an empty virtual host. Delete %s?".formatted(used.get()),
                    "nothing was started or deleted. To delete that virtual host, answer y or add --yes. To keep it,"
                            + " name another broker in WARREN_AMQP_URI.");
        }
        if (fresh) {
            Down.deleteData(home);
        }
        used.ifPresent(UsedVhost::delete);
        if (stripe && !parts.stripe().isWanted()) {
            if (runs) {
                throw new LocalException(
                        "STILL_RUNNING", "Warren is already running without --stripe. Run ./warren down first.");
            }
            PrivateFile.createFolders(parts.stripe().folder());
        }
        if (cluster) {
            parts.broker().becomeCluster();
        }
        if (!runs) {
            Folders.delete(home.ide());
            LaunchSettings.delete(home);
        }
        new Certification(home, steps).prepare(next.tls(), runs);
    }

    /**
     * Installs or removes the certificates of the broker and the database before they start. A running server keeps its
     * own.
     */
    private record Certification(Home home, Steps steps) {

        private static final String THIS_MACHINE = "dns:localhost,ip:127.0.0.1,ip:::1";

        /** The least remaining validity of a certificate at a start. */
        private static final Duration AT_LEAST = Duration.ofDays(60);

        /** @throws LocalException {@code STILL_RUNNING} if the running system has another TLS mode */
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
