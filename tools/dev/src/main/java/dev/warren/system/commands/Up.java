package dev.warren.system.commands;

import dev.warren.local.Certificates;
import dev.warren.local.LocalException;
import dev.warren.local.PrivateFile;
import dev.warren.system.launcher.Guests;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Instance;
import dev.warren.system.launcher.OneAtATime;
import dev.warren.system.launcher.Parts;
import dev.warren.system.launcher.Scale;
import dev.warren.system.launcher.Service;
import dev.warren.system.launcher.Startup;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.Steps;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.launcher.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts what does not run yet. When it fails or is interrupted, everything that it has started is stopped again; what ran
 * before is left alone.
 */
@Command(name = "up", description = "Start all components that are not running yet, and print their addresses.")
public final class Up implements Callable<Integer> {
    /** As a shell has it after Ctrl-C: 128 and the signal's number. */
    private static final int INTERRUPTED = 130;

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
            description = "Also start the custom service in this folder, on the next port after the other"
                    + " services. Can be repeated. The service is part of the system until ./warren"
                    + " down.")
    private List<Path> with = List.of();

    private final Home home = Home.here();
    private final Parts parts = Parts.of(home, System.getenv());
    private final StateFile file = StateFile.of(home);
    private final Steps steps = new Steps();

    @Override
    public Integer call() {
        OneAtATime turn = OneAtATime.in(home);
        try {
            State before = file.read();
            if (fresh) {
                empty(before);
                before = State.NOTHING;
            }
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
                before = new State(null, null, null, Map.of(), List.of(), secure, tls);
            } else if (secure && !before.secured()) {
                throw new LocalException(
                        "RUNS_UNSECURED", "Warren is already running without --secure. Run ./warren down first.");
            } else if (tls && !before.tls()) {
                throw new LocalException(
                        "RUNS_WITHOUT_TLS", "Warren is already running without --tls. Run ./warren down first.");
            }
            List<Service> guests = Guests.of(before.guests(), with);
            new Certification(home, steps).prepare(before.tls(), parts.anythingRuns(before));
            before.trustHere(home);
            Scale wanted = Scale.of(before.with(guests)).with(scale);
            State asked = shrunk(before.with(guests), wanted);
            before = asked.with(before.guests());
            List<String> missing = parts.missing(asked, wanted);
            if (missing.isEmpty()) {
                file.write(asked);
                // A broker that was upgraded meanwhile may ask for rights that an older one did not know.
                parts.broker().importDefinitions(asked);
                System.out.println("Warren is already running.\n" + new UrlTable(home, asked));
                return 0;
            }
            if (before.startedBroker() != null) {
                System.out.println("Starting the missing components: " + String.join(", ", missing));
            }
            return start(before, asked, wanted);
        } finally {
            turn.close();
        }
    }

    /** Stops the instances that are not wanted any more, gracefully. */
    private State shrunk(State before, Scale wanted) {
        State state = before;
        for (Instance instance : before.instances()) {
            if (instance.number() > wanted.of(instance.service())) {
                if (state.runs(instance)) {
                    State.ServiceRun run = state.run(instance);
                    steps.step(
                            instance.label(),
                            () -> parts.services().stop(run) ? "stopped" : "killed after the shutdown timeout");
                }
                state = state.without(instance);
                file.write(state);
            }
        }
        return state;
    }

    /** @param before what is written down again if that fails */
    private int start(State before, State asked, Scale wanted) {
        Undo undo = Undo.armed(() -> restore(before));
        try {
            State now = new Startup(parts, file, steps, undo, wanted, asked).run(fresh);
            undo.keepAll();
            System.out.println("Warren is up.\n" + new UrlTable(home, now));
            return 0;
        } catch (RuntimeException e) {
            if (undo.run()) {
                throw e;
            }
            return INTERRUPTED;
        }
    }

    private void restore(State before) {
        if (before.startedBroker() == null) {
            file.delete();
        } else {
            file.write(before);
        }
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

    /** Where to go: the last thing that {@code up} says. */
    private record UrlTable(Home home, State state) {

        @Override
        public String toString() {
            Map<String, String> rows = new LinkedHashMap<>();

            state.instances()
                    .forEach(instance -> rows.put(
                            instance.label(), state.url(state.run(instance).port()) + whence(instance.service())));
            rows.put(
                    "broker management",
                    state.broker().managementUrl() + "  "
                            + home.brokerSignIn(state.broker().managementUser()));
            state.broker()
                    .peers()
                    .forEach(peer -> rows.put(peer.label(), peer.managementUrl() + "  AMQP on port " + peer.port()));
            rows.put(
                    "mail sink",
                    state.mail().url() + "  SMTP on port " + state.mail().smtpPort());
            if (new StripePart(home).isWanted()) {
                rows.put(StripePart.NAME, StripePart.URL + "  act as the customer or the bank");
            }
            if (state.tls()) {
                rows.put(
                        "CA certificate",
                        home.certificates().authority()
                                + "  use it with curl --cacert FILE, or import it into your browser");
            }
            if (state.secured()) {
                rows.put("tokens", "./warren token --operator, --support NAME, --listener NAME or --user ID");
            }
            return rows.entrySet().stream()
                    .map(row -> "  %-22s %s".formatted(row.getKey(), row.getValue()))
                    .collect(Collectors.joining("\n", "", next()));
        }

        private String next() {
            String first = new StripePart(home).isWanted()
                    ? "place sample orders on the live page"
                    : "./warren demo places eight sample orders";
            return ("%n%nThe live page: %s/%nNext: %s; ./warren help lists the commands; ./warren down"
                            + " stops everything.")
                    .formatted(state.url(Service.ORDER.port()), first);
        }

        private static String whence(Service service) {
            return service.isGuest() ? "  from " + service.described().folder() + ", until ./warren down" : "";
        }
    }
}
